# shellcheck shell=sh
# Prints for MentionedPaths a path's size, time of change and type; then owner and mode of the path, or of
# the nearest folder that exists, and of each folder above that is closed to others.
# Arguments: the path's number, the path. Leaves what exists of the path in $near.
describe_path() {
  stat -L -c "$1=%s %Y %F" -- "$2" 2> /dev/null
  number=$1 near=$2
  while [ ! -e "${near:=/}" ]; do near=${near%/*}; done
  set -- "$near"
  above=${near%/*}
  while [ -n "$above" ]; do
    set -- "$@" "$above"
    above=${above%/*}
  done
  stat -L -c "rights$number=%n belongs to %U:%G, with mode %a" -- "$@" 2> /dev/null | sed '1!{/[1357]$/d;}'
}
