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
