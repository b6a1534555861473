# shellcheck shell=sh
# Prints what this master lacks to make the token and the certificates for kubeadm join.
kubeadm version -o short > /dev/null 2>&1 || echo "kubeadm that runs"
[ -s /etc/kubernetes/admin.conf ] || echo /etc/kubernetes/admin.conf
