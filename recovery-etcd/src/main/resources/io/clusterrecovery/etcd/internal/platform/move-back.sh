# shellcheck shell=sh
set -eu
if [ -e "$3-1/member" ]; then
  [ ! -e "$1/member" ] || { echo "other data came in between" >&2; exit 1; }
  mv -T "$3-1/member" "$1/member"
  rm -f -- "$3-1/manifest"
else
  rm -f -- "$3-1/none"
fi
rmdir "$3-1"
sync "$1"
