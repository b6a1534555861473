# shellcheck shell=sh
# Stops the kubelet, and records which run takes the host over. Arguments: the record, the run.
set -eu
systemctl stop kubelet
mkdir -p -- "${1%/*}"
echo "$2" > "$1"
sync "$1"
