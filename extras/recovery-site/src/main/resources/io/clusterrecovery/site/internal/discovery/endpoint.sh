# shellcheck shell=sh
# Prints the servers in the host's kubeconfigs. kubeadm writes the cluster's endpoint into admin.conf.
for name in admin kubelet bootstrap-kubelet; do
  [ ! -r "/etc/kubernetes/$name.conf" ] || sed -n 's/^ *server: *//p' "/etc/kubernetes/$name.conf"
done
