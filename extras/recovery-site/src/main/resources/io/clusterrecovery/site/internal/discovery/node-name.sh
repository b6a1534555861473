# shellcheck shell=sh
# Prints the name that the host's kubelet has as a node: its flag, or else the host's name in lower
# case (GetHostname, k8s.io/component-helpers/node/util). Then prints the host's addresses.
name=$(systemctl cat kubelet 2> /dev/null | cat - /etc/kubernetes/kubelet.env /var/lib/kubelet/kubeadm-flags.env 2> /dev/null |
  sed -n 's/.*--hostname-override[= ]\([A-Za-z0-9.-]\{1,\}\).*/\1/p' | tail -n 1)
printf '%s\n' "${name:-$(uname -n)}" | tr '[:upper:]' '[:lower:]'
ip -o address show scope global 2> /dev/null | awk '{ sub("/.*", "", $4); print $4 }'
