# shellcheck shell=sh
# Makes an empty folder for the patches of a join, copies the user's own into it, and prints their names.
# Arguments: that folder, the user's folder or nothing.
set -eu
umask 077
rm -rf -- "$1"
mkdir -p -- "$1"
[ -z "$2" ] || find -L "$2" -type f -exec cp -- {} "$1" \;
ls -- "$1"
