# shellcheck shell=sh
# Prints the variables that the pod's discovery has found, the name of the pod that ran last, and
# whether the kubelet has etcd's manifest. The kubelet names a link POD_NAMESPACE_CONTAINER-ID.log.
[ ! -f /run/etcd/environment ] || sed "s/^export //; s/[\"']//g" /run/etcd/environment || exit
echo
for log in /var/log/containers/etcd-member-*; do
  name=${log##*/}
  [ ! -L "$log" ] || echo "pod=${name%%_*}"
done
[ ! -f /etc/kubernetes/manifests/etcd-member.yaml ] || echo manifest=yes
