# shellcheck shell=sh
data=$1
ls /proc/1/fd >/dev/null 2>&1 || { echo "the processes of others cannot be seen"; exit 1; }
[ ! -d "$data/member" ] || echo data
own=$(readlink /proc/self/ns/net)
# shellcheck disable=SC2012 # ls reads all links in one process.
ls -ln /proc/[0-9]*/fd 2>/dev/null | sed -n \
  -e 's|^/proc/\([0-9]*\)/fd:$|process \1|p' \
  -e 's|^l.w.* \([0-9]*\) -> .*/\([0-9a-f]\{16\}-[0-9a-f]\{16\}\.wal\).*|\1 \2|p' |
while read -r fd name; do
  [ "$fd" != process ] || { process=/proc/$name seen=; continue; }
  [ -z "$seen" ] || continue
  seen=yes place=elsewhere network=apart
  [ ! "$process/fd/$fd" -ef "$data/member/wal/$name" ] || place=data
  [ "$(readlink "$process/ns/net")" != "$own" ] || network=host
  program=$(tr -cd 'A-Za-z0-9._-' 2>/dev/null < "$process/comm")
  head=$(head -c 4096 "$process/fd/$fd" 2>/dev/null | base64 | tr -d '\n')
  echo "log $place $network ${program:-unknown} $head"
done
sed -n 's/^ *[0-9]*: [0-9A-F]*:\([0-9A-F]\{4\}\) [0-9A-F]*:0000 0A .*/port \1/p' \
  /proc/net/tcp /proc/net/tcp6 2>/dev/null
services=$(systemctl list-units --type=service --state=activating --plain --no-legend \
  --no-pager 2>/dev/null) || echo "starting services that systemd does not name"
echo "$services" | while read -r unit rest; do
  [ -n "$unit" ] || continue
  [ "$(systemctl show "$unit" --property=Type)" = Type=oneshot ] || echo "starting $unit"
done
echo looked
