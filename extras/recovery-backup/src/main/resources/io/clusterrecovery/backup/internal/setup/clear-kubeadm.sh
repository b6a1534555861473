# shellcheck shell=sh
# Stops the kubelet, and moves certificates and kubeconfigs aside. kubeadm would keep them, although
# they are for another cluster, name or address. Arguments: the certificates' folder, where they go.
set -eu
systemctl stop kubelet
umask 077
mkdir -p "$2"
aside=$(mktemp -d "$2/before.XXXXXX")
for old in "$1" /var/lib/kubelet/pki /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf \
  /etc/kubernetes/kubelet.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf; do
  [ ! -e "$old" ] || mv -T -- "$old" "$aside/$(echo "$old" | tr / _)"
done
rmdir "$aside" 2> /dev/null || true
