# shellcheck shell=sh
# Starts the unit in the second argument, after its block and its fence were lifted.
# systemd does not start a unit that has failed too often.
systemctl reset-failed "$2" 2> /dev/null
systemctl start --no-block "$2"
