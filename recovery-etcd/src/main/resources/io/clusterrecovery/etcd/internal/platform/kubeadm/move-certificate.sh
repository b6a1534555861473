# shellcheck shell=sh
# Replaces one of a master's certificates by one with further names; safe to repeat. kubeadm keeps a certificate that
# exists, so it works in a folder with only the authorities (app/phases/certs).
# Arguments: the folder for the old files, that of the certificates, the phase, the file without its suffix, the
# kind of key, the lifetime, the node, its address, all names as a YAML list.
set -eu
kept=$1 pki=$2 phase=$3 file=$4 key=$5 lifetime=$6 node=$7 address=$8 names=$9
umask 077
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT
mkdir -p "$work/etcd" "$(dirname "$kept$pki/$file")"
for part in crt key; do
  [ -e "$kept$pki/$file.$part" ] || cp -p -- "$pki/$file.$part" "$kept$pki/$file.$part"
  ln -s -- "$pki/ca.$part" "$work/ca.$part"
  ln -s -- "$pki/etcd/ca.$part" "$work/etcd/ca.$part"
done
certificate_config "$address" "$work" "$key" "$lifetime" "nodeRegistration: {name: '$node', criSocket: 'unix:///none'}" \
  > "$work/config.yaml"
cat >> "$work/config.yaml" << CONFIG
apiServer: {certSANs: $names}
etcd: {local: {serverCertSANs: $names, peerCertSANs: $names}}
CONFIG
kubeadm init phase certs "$phase" --config "$work/config.yaml"
# The certificate comes last, because it shows that the work is done.
for part in key crt; do
  cp -p -- "$pki/$file.$part" "$pki/$file.$part.part"
  cat "$work/$file.$part" > "$pki/$file.$part.part"
  sync "$pki/$file.$part.part"
  mv -T -- "$pki/$file.$part.part" "$pki/$file.$part"
done
