# shellcheck shell=sh
# Gives etcd-member-recover.sh the files that it expects. Arguments: the folder that has assets, the
# folder of certificates, the folder of fenced manifests or "".
set -eu
mkdir -p /run/etcd
umask 077
mkdir -p "$1/assets/backup" "$1/assets/tmp"
# The script prefers its own copy of the manifest, which can be from before an upgrade.
for folder in ${3:+"$3"} /etc/kubernetes/manifests; do
  [ ! -s "$folder/etcd-member.yaml" ] || cp -pf "$folder/etcd-member.yaml" "$1/assets/backup/"
done
# On 4.2, remove_certs ends the script without a word if no such file exists. It removes two or more.
ls "$2"/system:etcd-* > /dev/null 2>&1 || { : > "$2/system:etcd-none-1" && : > "$2/system:etcd-none-2"; }
