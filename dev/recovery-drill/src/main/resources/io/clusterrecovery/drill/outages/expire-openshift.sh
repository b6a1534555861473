# shellcheck shell=sh
# Lets both certificates of the kubelet end yesterday, and on a master those of the node's kubeconfigs.
set -eu
work=$(mktemp -d)
expired() {
  openssl x509 -in "$1" -x509toreq -copy_extensions copy -key "$1" |
    openssl x509 -req -copy_extensions copy -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -days -1
}
for pair in /var/lib/kubelet/pki/kubelet-client-current.pem /var/lib/kubelet/pki/kubelet-server-current.pem; do
  expired "$pair" > "$work/pair"
  openssl pkey -in "$pair" >> "$work/pair"
  cat "$work/pair" > "$pair"
done
for file in /etc/kubernetes/static-pod-resources/kube-apiserver-certs/secrets/node-kubeconfigs/*; do
  [ -f "$file" ] || continue
  for part in certificate key; do
    sed -n "s/^ *client-$part-data: *//p" "$file" | base64 -d
  done > "$work/pair"
  expired "$work/pair" > "$work/old"
  sed -i "s#client-certificate-data:.*#client-certificate-data: $(base64 -w 0 "$work/old")#" "$file"
done
rm -r "$work"
