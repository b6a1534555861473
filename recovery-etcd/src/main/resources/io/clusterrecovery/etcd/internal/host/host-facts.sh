# shellcheck shell=sh
data=$1; name=$2; run=$3
near() { while [ ! -e "$1" ]; do set -- "$(dirname "$1")"; done; echo "$1"; }
# Prints a size. A missing one would count as 0.
size() { [ -n "$2" ] || { echo "du or df has given no size" >&2; exit 1; }; echo "$1=$2"; }
[ -d "$data" ] && echo "data=yes" && echo "owner=$(stat -c %U:%G "$data")"
[ -e "$data/member" ] && echo "member=yes" && size used "$(du -sL -B1 "$data/member" | cut -f1)"
echo "database=$(stat -L -c %s "$data/member/snap/db" 2> /dev/null || echo 0)"
! unshare --net true 2> /dev/null || echo "isolates=yes"
for kept in "$run" "$data/recovery-${run##*/}"; do
  [ -e "$kept/etcd-restored/member" ] && echo "aside=yes"
  for old in "$kept"/etcd-data-*; do
    [ -e "$old/member" ] || [ -e "$old/none" ] && echo "moved=yes"
  done
done
echo "left=$(du -sc -B1 "$run/etcd-restored" "$run/etcd-restored-replay" "$run/etcd-data-1/member.part" \
  "$data/recovery-${run##*/}/etcd-restored" "$data/recovery-${run##*/}/etcd-restored-replay" \
  "$data/recovery-${run##*/}/etcd-data-1/member.part" 2>/dev/null | tail -n 1 | cut -f1)"
mount_id() { exec 3< "$1"; sed -n 's/^mnt_id:[[:space:]]*//p' /proc/self/fdinfo/3; exec 3<&-; }
device() { echo "$(stat -L -c %d "$1") $(mount_id "$1")"; }
echo "device=$(device "$(near "$data")")"
if [ -e "$run/etcd-data-1" ] || [ -e "$run/etcd-restored" ]; then
  echo "run_device=$(device "$(near "$data")")"
else
  echo "run_device=$(device "$(near "$run")")"
fi
size free "$(df -B1 --output=avail "$(near "$data")" | tail -n 1)"
size run_free "$(df -B1 --output=avail "$(near "$run")" | tail -n 1)"
addresses=$(own_addresses) || exit
echo "addresses=$addresses"
! grep -qs 1 /proc/sys/net/ipv[46]/ip_nonlocal_bind || echo "any=yes"
echo "resolved=$(addresses_of ahosts "$name" 60)"
sed -n "s/^$(mount_id "$(near "$run")") [^ ]* [^ ]* [^ ]* \([^ ]*\) [^ ]*noexec.*/noexec=\1/p" \
  /proc/self/mountinfo
file_in_path() (
  IFS=:
  for folder in $PATH; do [ ! -f "$folder/$1" ] || { echo "$folder/$1"; exit 0; }; done
  exit 1
)
for tool in etcdutl etcdctl; do
  path=$(command -v "$tool") || path=$(file_in_path "$tool") || continue
  if ! help=$(ETCDCTL_API=3 "$path" snapshot restore --help 2>&1); then
    said=$(ETCDCTL_API=3 "$path" version 2>&1) \
      || echo "broken=$path cannot run: exit status $?, $(echo "$said" | head -n 1)"
    continue
  fi
  case $help in *--initial-cluster-token*) ;; *) continue ;; esac
  echo "tool=$path"
  case $help in *--bump-revision*--mark-compacted*) echo "bump=yes" ;; esac
  break
done
echo "looked=yes"
