# shellcheck shell=sh
# Prints how often a unit was restarted, its drop-ins, the path of etcdctl, and the telling lines of its log.
# Arguments: the unit, etcdctl's name.
systemctl show "$1" --property=NRestarts,DropInPaths
echo "etcdctl=$(command -v "$2")"
journalctl --unit="$1" --lines=3000 --output=short-unix --no-pager 2> /dev/null | telling
