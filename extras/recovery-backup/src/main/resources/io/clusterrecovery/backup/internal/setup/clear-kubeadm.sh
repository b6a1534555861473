# shellcheck shell=sh
# Stops the kubelet, and moves certificates and kubeconfigs aside. kubeadm would keep them, although
# they are for another cluster, name or address. Arguments: where they go, then one master's own files.
set -eu
systemctl stop kubelet
umask 077
mkdir -p "$1"
aside=$(mktemp -d "$1/before.XXXXXX")
shift
for old in "$@" /var/lib/kubelet/pki /etc/kubernetes/super-admin.conf /etc/kubernetes/kubelet.conf; do
  [ ! -e "$old" ] || mv -T -- "$old" "$aside/$(echo "$old" | tr / _)"
done
rmdir "$aside" 2> /dev/null || true
