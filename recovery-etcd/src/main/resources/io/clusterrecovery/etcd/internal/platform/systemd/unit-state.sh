# shellcheck shell=sh
# Prints how often a unit was restarted, and the telling lines of its log. Argument: the unit.
systemctl show "$1" --property=NRestarts
journalctl --unit="$1" --lines=3000 --output=short-unix --no-pager 2> /dev/null | telling
