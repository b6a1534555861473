# shellcheck shell=sh
# Points a master's kubeconfigs to another server, and keeps the old files. Safe to repeat.
# Arguments: the old and the new address, as in a URL, and the folder for the old files.
set -eu
(umask 077 && mkdir -p -- "$3")
old=$(printf '%s' "$1" | sed 's/[].[]/\\&/g')
for file in /etc/kubernetes/*.conf; do
  grep -qF "//$1:" "$file" || continue
  cp -p -- "$file" "$3"
  sed -i --follow-symlinks "s|//$old:|//$2:|" "$file"
  sync "$file"
done
[ ! -e "$3/kubelet.conf" ] || systemctl try-restart kubelet
for name in controller-manager scheduler; do
  [ -e "$3/$name.conf" ] || continue
  for process in $(ps -eo pid=,args= | awk -v program="kube-$name" '$2 == program { print $1 }'); do
    kill "$process" || true
  done
done
