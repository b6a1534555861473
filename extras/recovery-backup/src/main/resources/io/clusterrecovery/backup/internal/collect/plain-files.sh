# shellcheck shell=sh
# Prints those arguments that are files, and no programs.
for path in "$@"; do
  [ ! -f "$path" ] || [ -x "$path" ] || printf '%s\n' "$path"
done
