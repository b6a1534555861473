# shellcheck shell=sh
for run in /var/lib/cluster-recovery/*; do
  [ "$run" != "$1" ] || continue
  for name in restore.json restore-undone.json restored-revision; do
    [ ! -f "$run/$name" ] || { cat "$run/$name" && echo; } || exit 1
  done
done
