# shellcheck shell=sh
# Removes the drop-in with which an earlier release has blocked a unit: the first argument.
if [ -e "$1" ]; then
  rm -f -- "$1.on" "$1" || exit 1
  rmdir -- "${1%/*}" 2> /dev/null
  systemctl daemon-reload || exit 1
fi
