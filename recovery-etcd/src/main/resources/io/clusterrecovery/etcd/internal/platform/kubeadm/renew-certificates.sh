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

# Without a configuration, kubeadm asks the cluster and the network. Version v1beta4 exists since
# 1.31, v1beta3 since 1.22. A renewed certificate keeps its names (app/phases/certs/renewal).
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT
version=$(kubeadm version -o short)
minor=$(printf '%s' "$version" | cut -d . -f 2)
api=v1beta4
[ "$minor" -ge 31 ] || api=v1beta3
[ "$minor" -ge 22 ] || api=v1beta2
configure() {
  if [ $api = v1beta4 ]; then
    kind="encryptionAlgorithm: $1
certificateValidityPeriod: $2"
  elif [ "$1" = ECDSA-P256 ]; then
    kind='featureGates: {PublicKeysECDSA: true}'
  else
    kind=
  fi
  cat > "$work/config.yaml" << CONFIG
apiVersion: kubeadm.k8s.io/$api
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: '$address'}
---
apiVersion: kubeadm.k8s.io/$api
kind: ClusterConfiguration
kubernetesVersion: $version
certificatesDir: $pki
$kind
CONFIG
}
while [ $# -gt 0 ]; do
  configure "$2" "$3"
  case $1 in system:node:*) break ;; esac
  kubeadm certs renew "$1" --config "$work/config.yaml"
  shift 3
done

# That command leaves the kubelet's certificate alone. The new one goes where the kubelet rotates
# it, and kubelet.conf names that file, as after "kubeadm init phase kubelet-finalize".
[ $# -gt 0 ] || exit 0
lifetime=$3
[ $api = v1beta4 ] || lifetime=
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
