# shellcheck shell=sh
[ -e "$1/member" ] || { echo none; exit 0; }
# The newest file of etcd's log is the last by name.
last=
for file in "$1"/member/wal/*.wal; do [ -f "$file" ] && last=$file; done
[ -n "$last" ] || { echo nolog; exit 0; }
echo "log $(head -c 4096 -- "$last" | base64 | tr -d '\n')"
