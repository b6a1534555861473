# shellcheck shell=sh
set -eu
[ -z "${4:-}" ] || [ -e "$4" ] || { echo "there is nothing to move in" >&2; exit 1; }
[ -e "$1/member" ] || exit 0
require_closed "$1"
n=1
while [ -e "$2-$n" ]; do n=$((n + 1)); done
umask 077
mkdir -p "$2-$n"
{ echo "what=$3"
  echo "from=$1/member"
  echo "to=$2-$n/member"
  echo "owner=$(stat -c %u:%g "$1/member")"
  echo "mode=$(stat -c %a "$1/member")"
  echo "moved=$(date -u +%Y-%m-%dT%H:%M:%SZ)"; } > "$2-$n/manifest"
mv -T "$1/member" "$2-$n/member"
sync "$1"
