# shellcheck shell=sh
# Prints the path of an administrator's kubeconfig, if there is one. Argument: the usual path.
for file in "$1" /etc/kubernetes/admin.conf /root/.kube/config /home/*/.kube/config; do
  [ ! -s "$file" ] || exec echo "$file"
done
