# shellcheck shell=sh
# Renews a master's certificates without an API; safe to repeat.
# Arguments: the folder for the old files, the API server's address, the folder of the certificates,
# and the kubelet's user if its certificate is to be renewed too.
set -eu
kept=$1 address=$2 pki=$3
kubelet_pki=/var/lib/kubelet/pki
current=$kubelet_pki/kubelet-client-current.pem
umask 077
cd / # cp --parents looks for the folders from here
if [ ! -e "$kept" ]; then
  rm -rf -- "$kept.part"
  mkdir -p "$kept.part"
  cp -a --parents -- "$pki" /etc/kubernetes/*.conf "$kept.part"
  [ ! -d "$kubelet_pki" ] || cp -a --parents -- "$kubelet_pki" "$kept.part"
  sync
  mv -T -- "$kept.part" "$kept"
fi

# Without a configuration, kubeadm asks the cluster and the network. Version v1beta4 exists since
# 1.31, v1beta3 since 1.22. A renewed certificate keeps its names (app/phases/certs/renewal).
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT
version=$(kubeadm version -o short)
minor=$(printf '%s' "$version" | cut -d . -f 2)
api=v1beta4
[ "$minor" -ge 31 ] || api=v1beta3
[ "$minor" -ge 22 ] || api=v1beta2
cat > "$work/config.yaml" << CONFIG
apiVersion: kubeadm.k8s.io/$api
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: '$address'}
---
apiVersion: kubeadm.k8s.io/$api
kind: ClusterConfiguration
kubernetesVersion: $version
certificatesDir: $pki
CONFIG
kubeadm certs renew all --config "$work/config.yaml"

# That command leaves the kubelet's certificate alone. The new one goes where the kubelet rotates
# it, and kubelet.conf names that file, as after "kubeadm init phase kubelet-finalize".
[ -n "${4:-}" ] || exit 0
kubeadm kubeconfig user --config "$work/config.yaml" --org system:nodes --client-name "$4" > "$work/kubelet.conf"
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
