# shellcheck shell=sh
set -eu
umask 077
mkdir -p "$1"
[ ! -e "$1/begun" ] || exit 0
date -u +%Y-%m-%dT%H:%M:%S.%NZ > "$1/.begun"
sync "$1/.begun"
mv -T "$1/.begun" "$1/begun"
