# shellcheck shell=sh
# Renews a master's certificates without an API; safe to repeat.
# Arguments: the folder for the old files, the API server's address, the folder of the certificates,
# and for each certificate its name, kind of key and lifetime. The kubelet's comes last, with its user as name.
set -eu
# A host of etcd alone has no API server. kubeadm wants an address, and a renewal does not use it.
kept=$1 address=${2:-192.0.2.1} pki=$3
shift 3
kubelet_pki=/var/lib/kubelet/pki
current=$kubelet_pki/kubelet-client-current.pem
umask 077
cd / # cp --parents looks for the folders from here
if [ ! -e "$kept" ]; then
  rm -rf -- "$kept.part"
  mkdir -p "$kept.part"
  for old in "$pki" /etc/kubernetes/*.conf "$kubelet_pki"; do
    [ ! -e "$old" ] || cp -a --parents -- "$old" "$kept.part"
  done
  sync
  mv -T -- "$kept.part" "$kept"
fi

# A renewed certificate keeps its names (app/phases/certs/renewal).
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT
while [ $# -gt 0 ]; do
  certificate_config "$address" "$pki" "$2" "$3" > "$work/config.yaml"
  case $1 in system:node:*) break ;; esac
  kubeadm certs renew "$1" --config "$work/config.yaml"
  shift 3
done

# That command leaves the kubelet's certificate alone. The new one goes where the kubelet rotates
# it, and kubelet.conf names that file, as after "kubeadm init phase kubelet-finalize".
[ $# -gt 0 ] || exit 0
lifetime=$3
[ "${api:?}" = v1beta4 ] || lifetime=
kubeadm kubeconfig user --config "$work/config.yaml" --org system:nodes --client-name "$1" \
  ${lifetime:+"--validity-period=$lifetime"} > "$work/kubelet.conf"
mkdir -p "$kubelet_pki"
file=$kubelet_pki/kubelet-client-$(date -u +%Y-%m-%d-%H-%M-%S).pem
for part in certificate key; do
  sed -n "s/^ *client-$part-data: *//p" "$work/kubelet.conf" | base64 -d
done > "$file"
grep -q 'PRIVATE KEY' "$file"
sync "$file"
ln -sfn -- "$file" "$current.new"
mv -T -- "$current.new" "$current"
sed -E "s#^( *client-(certificate|key))-data:.*#\1: $current#" /etc/kubernetes/kubelet.conf > "$work/edited.conf"
if ! cmp -s "$work/edited.conf" /etc/kubernetes/kubelet.conf; then
  cp -- "$work/edited.conf" /etc/kubernetes/.kubelet.conf.part
  mv -T /etc/kubernetes/.kubelet.conf.part /etc/kubernetes/kubelet.conf
fi
