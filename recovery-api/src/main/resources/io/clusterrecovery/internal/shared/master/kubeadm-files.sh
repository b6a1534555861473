# shellcheck shell=sh
# Prints which of kubeadm's files a host has, and the certificates of its authorities. A manifest that a run has
# fenced counts. The paths are in Kubernetes' cmd/kubeadm/app/constants. Argument: the file of a takeover.
pods=$(sed -n "s/^staticPodPath: *[\"']*\([^\"' ]*\).*/\1/p" /var/lib/kubelet/config.yaml 2> /dev/null)
for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  [ ! -e "${pods:-/etc/kubernetes/manifests}/$name.yaml" ] || echo "has=$name.yaml"
  for fence in /var/lib/cluster-recovery/*/fence-kubelet; do
    [ ! -e "$fence" ] || [ ! -e "${fence%/*}/manifests/$name.yaml" ] || echo "has=$name.yaml"
  done
done
for name in kubelet.conf bootstrap-kubelet.conf controller-manager.conf scheduler.conf pki/sa.key \
  pki/apiserver.crt pki/etcd/server.crt; do
  [ ! -e "/etc/kubernetes/$name" ] || echo "has=$name"
done
[ ! -e /var/lib/kubelet/config.yaml ] || echo "has=the kubelet's config.yaml"
[ ! -e /var/lib/etcd/member ] || echo "data=yes"
[ ! -e "$1" ] || echo "takeover=$(cat -- "$1")"
if [ -e /etc/kubernetes/pki/ca.crt ]; then
  awk '/-END/ { print "authority=" text } { gsub(/[ \t\r]/, ""); text = text $0 } /-BEGIN/ { text = "" }' /etc/kubernetes/pki/ca.crt
fi
