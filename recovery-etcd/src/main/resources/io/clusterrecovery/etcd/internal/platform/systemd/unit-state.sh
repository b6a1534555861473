# shellcheck shell=sh
# Prints how often a unit was restarted, the path of etcdctl, and the telling lines of its log. Argument: the unit.
systemctl show "$1" --property=NRestarts
echo "etcdctl=$(command -v etcdctl)"
journalctl --unit="$1" --lines=3000 --output=short-unix --no-pager 2> /dev/null | telling
