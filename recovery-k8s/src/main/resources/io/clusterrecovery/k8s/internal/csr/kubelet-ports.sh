# shellcheck shell=bash
# Prints "open ADDRESS" for each argument at which the kubelet's port accepts a connection.
command -v timeout >/dev/null || exit 127
for address in "$@"; do
  # shellcheck disable=SC2016 # The inner shell expands it.
  (timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/10250"' "$address" 2>/dev/null && echo "open $address") &
done
wait
