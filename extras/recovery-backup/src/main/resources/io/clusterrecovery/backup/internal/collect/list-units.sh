# shellcheck shell=sh
# Prints one line for each unit that exists: name, state, user, unit file and program, with tabs
# between them. Arguments: the units. The program's own arguments may be secret, and are left out.
for unit in "$@"; do
  shown=$(systemctl show -p LoadState -p UnitFileState -p User -p FragmentPath -p ExecStart -- "$unit.service") || continue
  value() { printf '%s\n' "$shown" | sed -n "s/^$1.*/\\1/p" | head -n 1; }
  [ "$(value 'LoadState=\(.*\)')" = loaded ] || continue
  printf '%s\t%s\t%s\t%s\t%s\n' "$unit" "$(value 'UnitFileState=\(.*\)')" "$(value 'User=\(.*\)')" \
    "$(value 'FragmentPath=\(.*\)')" "$(value 'ExecStart={ path=\([^ ]*\)')"
done
