# shellcheck shell=sh
# Prints the state of the kubelet, manifests of etcd that somebody has moved away,
# and the telling lines of etcd's log. The kubelet names each log after the container's restart count
# (BuildContainerLogsDirectory, pkg/kubelet/kuberuntime/helpers.go). Argument: the namespace of etcd's pod.
state=$(systemctl show kubelet --property=ActiveState --value) || exit
echo "kubelet=$state"
age=$(ps -o etimes= -p "$(systemctl show kubelet --property=MainPID --value)" 2> /dev/null)
[ "${age:-60}" -ge 30 ] || echo young=yes
for file in /etc/kubernetes/etcd.y* /etc/kubernetes/*/etcd.yaml /root/etcd.y* /root/*/etcd.yaml \
  /home/*/etcd.y* /tmp/etcd.y* /tmp/*/etcd.yaml; do
  [ ! -f "$file" ] || [ "$(stat -c %u -- "$file")" != 0 ] || echo "moved=$file"
done
# kubeadm writes the certificate before it asks etcd, so a refused join leaves it too.
if [ -e /etc/kubernetes/kubelet.conf ] || [ -e /var/lib/etcd/member ]; then
  [ ! -e /etc/kubernetes/pki/etcd/server.crt ] || echo joined=yes
fi
logs=$(stat -c '%Y %n' /var/log/pods/"$1"_etcd-*/etcd/*.log /var/log/pods/*/etcd-member/*.log 2> /dev/null |
  sort -n | tail -n 2 | cut -d ' ' -f 2)
for log in $logs; do
  echo "restarts=$(basename "$log" .log)"
done
for log in $logs; do
  tail -n 3000 -- "$log"
done | telling
