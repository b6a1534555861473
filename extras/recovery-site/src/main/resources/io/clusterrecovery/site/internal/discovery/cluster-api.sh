# shellcheck shell=sh
# Prints "yes" if Cluster API has made this master. Needs no API. Argument: etcd's data directory.
# Its bootstrap writes to /run/cluster-api, by a script of cloud-init or Ignition that outlasts a reboot.
# It also annotates the master's Node, which etcd has in protobuf. Only the start of a large database is read.
export LC_ALL=C
if [ -d /run/cluster-api ] ||
  grep -qsF /run/cluster-api/ /var/lib/cloud/instance/scripts/runcmd /etc/kubeadm.sh ||
  head -c 268435456 -- "$1/member/snap/db" 2> /dev/null |
  grep -qazF "$(printf 'cluster.x-k8s.io/owner-kind\022\023KubeadmControlPlane')"; then
  echo yes
fi
