# shellcheck shell=sh
# Prints which files a master has for a join, and its name in DNS. Arguments: further files.
resources=/etc/kubernetes/static-pod-resources
for file; do
  [ ! -s "$file" ] || echo "there $file"
done
for folder in /etc/kubernetes/manifests /home/core/assets/backup /var/lib/cluster-recovery/*/fenced-manifests; do
  [ ! -s "$folder/etcd-member.yaml" ] || echo 'there manifest of etcd'
done
set -- "$resources"/etcd-member/system:etcd-*.crt
[ $# -lt 3 ] || echo 'there certificates of etcd'
for pod in "$resources"/kube-apiserver-pod-[0-9]*; do
  if [ -s "$pod/secrets/etcd-client/tls.crt" ] && [ -s "$pod/secrets/etcd-client/tls.key" ] &&
    [ -s "$pod/configmaps/etcd-serving-ca/ca-bundle.crt" ]; then
    echo 'there client certificate'
  fi
done
[ ! -e /run/etcd/environment ] || sed -n 's/^ETCD_DNS_NAME=/name /p' /run/etcd/environment
