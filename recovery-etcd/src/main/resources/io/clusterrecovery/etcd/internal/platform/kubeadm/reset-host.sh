# shellcheck shell=sh
# Runs 'kubeadm reset', which empties the folders of manifests and certificates (cleanupnode.go in
# cmd/kubeadm/app/cmd/phases/reset). Keeps a copy first, and puts back the files that no join makes, such as
# kube-vip's manifest. Safe to repeat. Arguments: the folder for the copy, whether the copy stays, further paths to
# put back (in one word), then those of kubeadm.
set -eu
kept=$1 copy=$1.work keep=$2 further=$3
shift 3
if [ ! -e "$copy" ]; then
  rm -rf -- "$copy.part"
  (umask 077 && mkdir -p -- "$copy.part/kubelet")
  for path in /etc/kubernetes/manifests /etc/kubernetes/pki /etc/kubernetes/*.conf; do
    [ ! -e "$path" ] || cp -aH -- "$path" "$copy.part"
  done
  for path in /var/lib/kubelet/pki /var/lib/kubelet/*.yaml /var/lib/kubelet/kubeadm-flags.env; do
    [ ! -e "$path" ] || cp -aH -- "$path" "$copy.part/kubelet"
  done
  rm -f -- "$copy.part/bootstrap-kubelet.conf"
  sync -f "$copy.part"
  mv -T -- "$copy.part" "$copy"
fi
kubeadm reset "$@"
cd "$copy"
for path in manifests/* pki/* pki/etcd/*; do
  case $path in
    manifests/etcd[.-]* | manifests/kube-apiserver* | manifests/kube-controller-manager* | manifests/kube-scheduler*) ;;
    pki/etcd | pki/ca.* | pki/sa.* | pki/apiserver.* | pki/apiserver-etcd-client.* | pki/apiserver-kubelet-client.*) ;;
    pki/front-proxy-* | pki/etcd/ca.* | pki/etcd/server.* | pki/etcd/peer.* | pki/etcd/healthcheck-client.*) ;;
    *) [ ! -e "$path" ] || cp -a --parents -- "$path" /etc/kubernetes ;;
  esac
done
for path in $further; do
  path=${path#/etc/kubernetes/}
  [ ! -e "./$path" ] || cp -a --parents -- "$path" /etc/kubernetes
done
# The manifests behind an earlier fence must not come back over the new ones.
for fence in /var/lib/cluster-recovery/*/fence-kubelet; do
  [ -e "$fence" ] || continue
  [ ! -e "${fence%/*}/manifests" ] || mv -T -- "${fence%/*}/manifests" "${fence%/*}/manifests-before-reset"
  rm -- "$fence"
done
cd /
if [ "$keep" = true ]; then
  mv -T --backup=numbered -- "$copy" "$kept"
else
  rm -rf -- "$copy"
fi
