# shellcheck shell=sh
# Ends each process that has the argument, NAME=VALUE, in its environment.
# The second round finds a child that was started during the first.
for _ in 1 2; do
  grep -lsF -e "$1" /proc/[0-9]*/environ | while IFS=/ read -r _ _ process _; do
    kill -s TERM "$process" 2> /dev/null
  done
done
