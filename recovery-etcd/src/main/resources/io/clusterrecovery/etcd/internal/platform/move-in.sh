# shellcheck shell=sh
set -eu
[ ! -e "$1/member" ] || { echo "other data came in between" >&2; exit 1; }
require_closed "$2"
if ! [ -e "$3-1" ]; then
  umask 077
  mkdir -p "$3-1"
  echo "what=there was no etcd data before the restore" > "$3-1/none"
fi
mv -T "$2/member" "$1/member"
rmdir "$2"
sync "$1"
