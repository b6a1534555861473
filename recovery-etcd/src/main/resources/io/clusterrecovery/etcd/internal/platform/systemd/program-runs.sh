# shellcheck shell=sh
# Fails with a shell's status if a program of a unit cannot run. Argument: its path.
# A script is not tried, because it may start etcd whatever its arguments are.
[ -e "$1" ] || exit 0
[ -x "$1" ] || { echo "it is not executable, or its file system is mounted with noexec" >&2 && exit 126; }
[ "$(head -c 2 -- "$1" | tr -d '\000')" = '#!' ] || "$1" --version > /dev/null
