# shellcheck shell=sh
set -eu
rm -rf -- "$2" "$2-replay"
[ -d "$3-1" ] && [ ! -e "$3-1/member" ] && [ ! -e "$3-1/none" ] || exit 0
rm -rf -- "$3-1/member.part"
rm -f -- "$3-1/manifest"
rmdir -- "$3-1"
