# shellcheck shell=sh
# Puts a master's new address into its manifests, kubelet settings and kubeconfigs, and keeps the old files. Safe to repeat.
# Arguments: the folder for the old files, the two folders of manifests, the old and the new address, and the old
# addresses of all masters that have moved. Kubeconfigs with one of those get this master, whose certificate has no other's.
set -eu
kept=$1 folder=$2 aside=$3 old=$4 new=$5
shift 5
umask 077
mkdir -p -- "$kept"
replace() {
  [ -f "$2" ] || return 0
  case $1 in *:*) edge='[^0-9a-fA-F:]' ;; *) edge='[^0-9.]' ;; esac
  whole="(^|$edge)$(printf '%s' "$1" | sed 's/[.]/[.]/g')($edge|\$)"
  grep -qE -- "$whole" "$2" || return 0
  mkdir -p -- "$kept${2%/*}"
  [ -e "$kept$2" ] || cp -p -- "$2" "$kept$2"
  sed -E -i --follow-symlinks "s/$whole/\\1$new\\2/g" "$2"
  sync "$2"
}
for file in "$folder"/* "$aside"/* /var/lib/cluster-recovery/held/* /var/lib/kubelet/kubeadm-flags.env \
  /var/lib/kubelet/config.yaml /etc/default/kubelet /etc/sysconfig/kubelet /etc/kubernetes/kubelet.env \
  /etc/kubernetes/kubelet-config.yaml /etc/systemd/system/kubelet.service.d/*.conf; do
  replace "$old" "$file"
done
for address; do
  for file in /etc/kubernetes/*.conf; do replace "$address" "$file"; done
done
[ ! -e "$kept/etc/systemd" ] || systemctl daemon-reload
systemctl try-restart kubelet
: > "$kept/done"
