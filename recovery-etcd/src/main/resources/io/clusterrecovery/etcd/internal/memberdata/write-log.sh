# shellcheck shell=sh
# Replaces the end of a file of etcd's log by the standard input, which is in Base64.
# Arguments: the file, how many of its bytes stay.
set -eu
[ -f "$1" ]
base64 -d | dd of="$1" oflag=seek_bytes seek="$2" conv=fsync status=none
