# shellcheck shell=sh
# Prints why root cannot write in a folder, which need not exist yet; nothing if it can.
near=$1
while [ ! -e "$near" ]; do near=$(dirname "$near") || exit; done
if [ ! -w "$near" ]; then
  echo 'Read-only file system'
  exit 0
fi
free=$(stat -f -c '%a %d' "$near") || exit
[ "${free% *}" -eq 0 ] || [ "${free#* }" -eq 0 ] || exit 0
# Root may have reserved blocks, and some file systems count no inodes. Only a write tells.
trial=$near/.cluster-recovery-trial.$$
trap 'rm -f "$trial"' EXIT
LC_ALL=C dd if=/dev/zero of="$trial" bs=4096 count=4 conv=fsync status=none 2>&1 || :
