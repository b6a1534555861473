# shellcheck shell=sh
# Prints the ConfigMap kubeadm-config as JSON. The script before this one has made $work.
kubectl --kubeconfig "${work:?}/admin.conf" --cache-dir "$work" --request-timeout 10s get --raw \
  /api/v1/namespaces/kube-system/configmaps/kubeadm-config
