# shellcheck shell=sh
# Lists what etcd's data directory has. Argument: the directory.
[ -e "$1/member" ] || exit 0
echo member=yes
[ ! -f "$1/member/snap/db" ] || stat -L -c 'database=%s
changed=%Z' -- "$1/member/snap/db"
for file in "$1"/member/snap/*.snap.db; do
  [ ! -f "$file" ] || echo "received=${file##*/}"
done
last=
for file in "$1"/member/wal/*.wal; do
  [ ! -f "$file" ] || last=$file
done
[ -z "$last" ] || stat -L -c 'log=%n
changed=%Z' -- "$last"
