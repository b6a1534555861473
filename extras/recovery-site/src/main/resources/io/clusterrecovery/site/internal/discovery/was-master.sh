# shellcheck shell=sh
# Succeeds if a host without an API server is a master all the same: it has the administrator's kubeconfig, or
# etcd's data has its API server's mirror pod or lease (pkg/controlplane/reconcilers/lease.go in Kubernetes).
# In the database, the byte 0x10 follows a key. Only the start of a large database is read, in the usual folders.
# Argument: the kubeconfig. The script before this one sets $node to the host's name and addresses.
export LC_ALL=C
[ ! -e "$1" ] || exit 0
# shellcheck disable=SC2086 # one word for each line
set -- ${node:?}
name=$1
shift
head -qc 268435456 /var/lib/etcd/member/snap/db /var/lib/etcd/default*/member/snap/db 2> /dev/null |
  grep -qazF "$(printf '/pods/kube-system/kube-apiserver-%s\020\n' "$name"; printf '/masterleases/%s\020\n' "$@")"
