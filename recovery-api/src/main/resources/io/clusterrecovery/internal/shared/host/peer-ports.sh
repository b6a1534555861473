# shellcheck shell=bash
for tool in timeout getent; do command -v "$tool" >/dev/null || exit 127; done
i=0
while [ $# -gt 1 ]; do
  (lookup ahosts "$1" 3 >/dev/null 2>&1 || echo "$i unresolved") &
  # shellcheck disable=SC2016 # The inner shell expands these.
  (timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>/dev/null && echo "$i open") &
  i=$((i + 1))
  shift 2
done
wait
echo asked
