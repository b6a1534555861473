# shellcheck shell=sh
# shellcheck disable=SC2059 # The argument has escapes for printf.
LC_ALL=C grep -abo -- "$(printf "$2")" "$1" | cut -d: -f1 | tail -n 20
