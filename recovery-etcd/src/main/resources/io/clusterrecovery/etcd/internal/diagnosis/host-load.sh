# shellcheck shell=sh
# Prints the numbers of processors, of tasks that want one, and of tasks that wait for a disk (proc_stat(5)).
# It starts no program, because the host may be very slow.
processors=0
while read -r name value _; do
  case $name in
    cpu[0-9]*) processors=$((processors + 1)) ;;
    procs_running | procs_blocked) echo "$name=$value" ;;
  esac
done < /proc/stat
echo "processors=$processors"
