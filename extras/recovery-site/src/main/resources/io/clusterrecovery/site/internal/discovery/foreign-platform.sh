# shellcheck shell=sh
# Names a distribution that keeps etcd to itself, by the folder that its documentation gives.
if [ -d /var/lib/rancher/rke2/server ]; then
  echo RKE2
elif [ -d /var/lib/rancher/k3s/server/db/etcd ]; then
  echo k3s
elif [ -d /var/lib/rancher/k3s/server ]; then
  echo k3s without embedded etcd
elif [ -d /var/lib/k0s/pki ]; then
  echo k0s
elif [ -d /var/snap/microk8s/current ]; then
  echo MicroK8s
elif [ -d /etc/kubernetes/pki/etcd-manager-main ]; then
  echo kOps
elif [ -e /etc/kubernetes/ssl/kube-node.pem ] && { [ -d /var/lib/etcd ] || [ -e /etc/kubernetes/ssl/kube-apiserver.pem ]; }; then
  echo RKE
fi
