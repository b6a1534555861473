# shellcheck shell=sh
# Prints the variables that the pod's discovery has found, the name of the pod that ran last, and
# whether the kubelet has etcd's manifest. The kubelet names a link POD_NAMESPACE_CONTAINER-ID.log.
[ ! -f /run/etcd/environment ] || sed "s/^export //; s/[\"']//g" /run/etcd/environment || exit
echo
# Until the discovery has run, ask DNS as it does.
if ! grep -qs '^ETCD_DNS_NAME=' /run/etcd/environment; then
  domain=$(grep -hsoE 'discovery-srv=[^" ]+' /etc/kubernetes/manifests/etcd-member.yaml \
    /home/core/assets/backup/etcd-member.yaml /var/lib/cluster-recovery/*/fenced-manifests/etcd-member.yaml | head -n 1)
  addresses=$(own_addresses) || exit
  for name in $(dig +short +time=2 +tries=1 SRV "_etcd-server-ssl._tcp.${domain#*=}" | sed -n 's/^[0-9 ]* \(.*\)[.]$/\1/p'); do
    address=$(lookup ahostsv4 "$name" 60 | head -n 1 | cut -d ' ' -f 1)
    case " $addresses " in
      *" ${address:-none} "*) printf 'ETCD_DNS_NAME=%s\nETCD_IPV4_ADDRESS=%s\n' "$name" "$address" ;;
    esac
  done
fi
set -- /etc/kubernetes/static-pod-resources/etcd-member/system:etcd-*.crt
[ -e "$1" ] || [ -e /var/lib/etcd/member ] || echo new=yes
for log in /var/log/containers/etcd-member-*; do
  name=${log##*/}
  [ ! -L "$log" ] || echo "pod=${name%%_*}"
done
[ ! -f /etc/kubernetes/manifests/etcd-member.yaml ] || echo manifest=yes
