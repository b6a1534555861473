# shellcheck shell=sh
# Prints the runs that have copied their journals to this host.
for journal in /var/lib/cluster-recovery/*/journal; do
  [ ! -f "$journal" ] || basename "$(dirname "$journal")"
done
