# shellcheck shell=bash
for tool in timeout getent; do command -v "$tool" >/dev/null || exit 127; done
seconds=${*: -1}
i=0
while [ $# -gt 1 ]; do
  (
    SECONDS=0
    lookup ahosts "$1" 3 >/dev/null 2>&1 || echo "$i unresolved"
    # The connect looks the name up too, within its own time.
    [[ $SECONDS = 0 || $1 != *[!0-9.]* || $1 = *:* ]] || echo "$i slow"
  ) &
  (
    # shellcheck disable=SC2016 # The inner shell expands these.
    said=$(LC_ALL=C timeout "$seconds" bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>&1)
    # firewalld rejects with "administratively prohibited", which Linux reports as EHOSTUNREACH (net/ipv4/icmp.c).
    case $?:$said in
      0:*) echo "$i open" ;;
      124:*) printf '%s\n' "$i dropped" "$i late" ;;
      *'No route to host'*) echo "$i dropped" ;;
      # Over IPv6 it is EACCES (tab_unreach in net/ipv6/icmp.c). Over IPv4, that is a rule of this host for this shell.
      *'Permission denied'*) [[ $1 != *:* ]] || echo "$i dropped" ;;
    esac
  ) &
  i=$((i + 1))
  shift 2
done
wait
echo asked
