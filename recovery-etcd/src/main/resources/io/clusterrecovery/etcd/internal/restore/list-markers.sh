# shellcheck shell=sh
cd /var/lib/cluster-recovery 2>/dev/null || exit 0
for run in *; do
  [ -e "$run/begun" ] || continue
  how=NOT
  [ ! -e "$run/undoing" ] || how=BEGUN
  [ ! -e "$run/undone" ] || how=DONE
  echo "$(cat "$run/begun") $how $run"
done
