# shellcheck shell=sh
# Prints what can reach the API server although the firewall is closed.
# A pod with the host's network comes in by the interface lo. Its folder tells of it also while its
# container is down (managedHostsHeaderWithHostNetwork in Kubernetes' pkg/kubelet/kubelet_pods.go).
# Only a pod with a token counts; the control plane's static pods have none.
for pod in /var/lib/kubelet/pods/*; do
  grep -qsF '(host network)' "$pod/etc-hosts" || continue
  ls "$pod"/volumes/kubernetes.io~*/*/token > /dev/null 2>&1 || continue
  name=${pod##*/}
  for logs in /var/log/pods/*_"$name"; do
    [ ! -e "$logs" ] || name=$(basename "${logs%_*}" | tr _ /)
  done
  echo "pod=$name"
done
! grep -qs '^[0-9a-f]* [0-9a-f]* .. 00 ' /proc/net/if_inet6 || echo ipv6=yes
# A balancer on the SDK's machine gets in too. It would listen at the port of the cluster's endpoint.
cat /etc/kubernetes/admin.conf /etc/kubernetes/kubelet.conf /etc/kubernetes/kubeconfig /var/lib/kubelet/kubeconfig 2> /dev/null |
  sed -n -e 's|^ *server: .*https://.*:\([0-9]\{1,5\}\)[/" ]*$|port=\1|p' -e t -e 's|^ *server: .*https://.*|port=443|p'
ip -o address 2> /dev/null | sed -n 's|.* inet6\{0,1\} \([^/ ]*\).*|address=\1|p'
