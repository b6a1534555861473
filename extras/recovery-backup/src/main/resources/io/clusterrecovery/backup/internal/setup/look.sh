# shellcheck shell=sh
# Prints what an empty host has, as lines KEY=VALUE. Changes nothing.
# Arguments: etcd's data directory; then questions, each as KIND:VALUE.
data=$1
shift
[ ! -e "$data/member" ] || echo "data=$data/member"
for folder in "$data" /var/lib/cluster-recovery; do
  while [ ! -e "$folder" ]; do folder=$(dirname "$folder"); done
  room=$(df -Pk -- "$folder") || exit
  echo "$room" | awk 'NR == 2 { print "free=" $4 }'
done
addresses=$(ip -o addr)
status=$?
# A host need not have ip.
case $status in 0 | 127) ;; *) exit "$status" ;; esac
printf '%s' "$addresses" | awk '{ sub("/.*", "", $4); print "address=" $4 }'
for question in "$@"; do
  value=${question#*:}
  case $question in
    file:*) [ ! -e "$value" ] || echo "file=$value" ;;
    program:*) ! command -v "$value" > /dev/null || echo "program=$value" ;;
    user:*) ! getent passwd "$value" > /dev/null || echo "user=$value" ;;
    group:*) ! getent group "$value" > /dev/null || echo "group=$value" ;;
    unit:*) ! systemctl cat -- "$value.service" > /dev/null 2>&1 || echo "unit=$value" ;;
    active:*) case $(systemctl is-active -- "$value.service") in activ* | reloading) echo "active=$value" ;; esac ;;
    resolve:*) lookup ahosts "$value" 5 | awk '{ print "resolved=" $1 }' ;;
    version:kubeadm) echo "kubeadm=$(kubeadm version -o short 2> /dev/null)" ;;
    version:*) echo "$value=$("$value" --version 2> /dev/null | head -n 1)" ;;
  esac
done
true
