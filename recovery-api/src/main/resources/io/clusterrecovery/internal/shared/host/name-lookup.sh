# shellcheck shell=sh
# lookup DATABASE KEY SECONDS asks the host's resolver. Status 2 means "not found" (getent(1)).
# Another failure leaves a line for NameLookup, also where a pipeline hides the status.
lookup() {
  timeout "$3" getent "$1" -- "$2" && return
  set -- "$2" $?
  [ "$2" = 2 ] || echo "the resolver has not answered for $1" >&2
  return "$2"
}
# Takes the same arguments, and prints the addresses in one line. An IPv4 address needs no resolver.
addresses_of() {
  case $2 in
    '' | *[!0-9.]*) lookup "$1" "$2" "$3" | cut -d ' ' -f 1 | sort -u | tr '\n' ' ' ;;
    *) printf '%s ' "$2" ;;
  esac
}
