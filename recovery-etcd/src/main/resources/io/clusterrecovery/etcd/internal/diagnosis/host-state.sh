# shellcheck shell=sh
# Prints the host's time, the room for etcd's data, data beside it, and who listens on etcd's ports.
# Arguments: the data directory, then the ports.
date +now=%s
for file in "${1%/}"?*/member/snap/db "$1"/member?*/snap/db; do
  [ ! -f "$file" ] || echo "moved_data=${file%/snap/db}"
done
# The places of RestorePaths.learnerData. The SDK has made these names.
# shellcheck disable=SC2012
ls -dt /var/lib/cluster-recovery/*/etcd-learner-*/manifest "$1"/recovery-*/etcd-learner-*/manifest 2> /dev/null |
  while read -r file; do
    [ ! -f "${file%/manifest}/member/snap/db" ] || echo "aside=${file%/manifest}"
  done
near=$1
shift
while [ ! -e "$near" ]; do near=$(dirname "$near"); done
df -Pk -- "$near" | tail -n 1 | awk '{ print "free=" $4; print "mount=" $6 }'
df -Pi -- "$near" | tail -n 1 | awk '$2 > 0 && $4 == 0 { print "no_inodes=yes" }'
[ -w "$near" ] || echo read_only=yes
for port in "$@"; do
  ss -Hltnp "sport = :$port" 2> /dev/null |
    sed -n "s/.*users:((\"\([^\"]*\)\",pid=\([0-9]*\).*/listener=$port \2 \1/p"
done
