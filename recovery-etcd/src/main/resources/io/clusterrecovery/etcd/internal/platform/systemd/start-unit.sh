# shellcheck shell=sh
# Follows unblock-unit.sh and the function lift_fence. Further arguments: the unit, its fence.
lift_fence "$2" "$3" only || exit 1
# systemd does not start a unit that has failed too often.
systemctl reset-failed "$2" 2> /dev/null
systemctl start --no-block "$2"
