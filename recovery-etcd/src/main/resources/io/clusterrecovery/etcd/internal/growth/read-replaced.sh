# shellcheck shell=sh
cat /var/lib/cluster-recovery/*/replaced-member 2>/dev/null; true
