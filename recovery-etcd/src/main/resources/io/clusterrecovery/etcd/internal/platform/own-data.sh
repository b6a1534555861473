# shellcheck shell=sh
set -eu
[ -s "$2/member/snap/db" ] && [ -d "$2/member/wal" ] || { echo "nothing was restored" >&2; exit 1; }
chown -R --reference="$1" "$2"
chmod -R go= "$2"
for old in "$1/member" "$3-1/member" "$1"; do [ ! -e "$old" ] || break; done
copy_label "$old" "$2"
