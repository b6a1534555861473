# shellcheck shell=sh
# Becomes a command, if the host's lock has the run's token. Arguments: lock, token, the command.
recovery_lock=
read -r recovery_lock 2> /dev/null < "$1"
case $recovery_lock in *"$2"*) shift 2 && exec "$@" ;; esac
printf '%s\n' "$recovery_lock" @cluster-recovery-lock-lost@ >&2
exit 1
