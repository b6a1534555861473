# shellcheck shell=sh
# Installs kubeadm's own CoreDNS add-on with the lab's older program. Both pods run on this master, as
# after 'kubeadm init'. Sourced by the host's make-images, whose functions it uses.
with_libraries "${work:?}/coredns" /usr/local/bin/coredns
image localhost/coredns:1 "$work/coredns" /usr/local/bin/coredns
export KUBECONFIG=/etc/kubernetes/admin.conf
# CoreDNS 1.8.4 does not know the option "disable" of its cache.
kubeadm init phase addon coredns --print-manifest --kubernetes-version "$(kubeadm version -o short)" |
  sed -e '/^ *disable /d' -e 's|image: .*|image: localhost/coredns:1|' \
    -e "s|kubernetes.io/os: linux|kubernetes.io/hostname: $(uname -n)|" |
  kubectl apply --validate=false -f -
kubectl -n kube-system rollout status deployment/coredns --timeout=4m
