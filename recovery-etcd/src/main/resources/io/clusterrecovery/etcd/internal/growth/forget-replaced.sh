# shellcheck shell=sh
rm -f -- /var/lib/cluster-recovery/*/replaced-member
