# shellcheck shell=sh
# Prints kubeadm's ClusterConfiguration as the API has it.
kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /dev/null --request-timeout 10s -n kube-system \
  get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'
