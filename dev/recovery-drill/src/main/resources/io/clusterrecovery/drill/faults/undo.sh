# shellcheck shell=sh
# Undoes change.sh. The arguments are the programs that are stopped.
set -eu
[ ! -e /run/fault/port ] || iptables -D INPUT -p tcp --dport "$(cat /run/fault/port)" -j DROP
if [ -e /run/fault/paths ]; then
  while read -r path; do
    rm -f "$path"
    saved=/run/fault/saved$path
    if [ -e "$saved" ] || [ -L "$saved" ]; then mv "$saved" "$path"; fi
  done < /run/fault/paths
fi
# Without its setting, etcd's data directory is NAME.etcd in the working directory.
rm -rf /run/fault /*.etcd

# The errors of this fault must not count for the next one.
journalctl --quiet --rotate --vacuum-size=1
for program; do
  rm -f /var/log/pods/*/"$program"/*.log
done
