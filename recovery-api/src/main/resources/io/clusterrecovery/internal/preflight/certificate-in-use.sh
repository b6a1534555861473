# shellcheck shell=sh
# Succeeds if a certificate is in use: it is a kubeconfig of the control plane, or a manifest, unit,
# configuration or process names it. Argument: its path.
# A pod may see the file at another path, and a setting may begin with a variable. So a name that
# does not exist on the host counts if it ends as the path does.
case $1 in
  /etc/kubernetes/admin.conf | /etc/kubernetes/kubelet.conf | /etc/kubernetes/scheduler.conf | \
    /etc/kubernetes/controller-manager.conf | /var/lib/kubelet/pki/kubelet-*-current.pem) exit 0 ;;
esac
folder=${1%/*}
ending=${folder##*/}/${1##*/}
{
  grep -rIhsF -- "${1##*/}" /etc/kubernetes /etc/etcd /etc/etcd.* /etc/default /etc/sysconfig \
    /etc/systemd/system /lib/systemd/system/etcd* /lib/systemd/system/kube* \
    /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeconfig /var/lib/kubelet/kubeadm-flags.env \
    /var/lib/cluster-recovery/*/manifests
  for process in /proc/[0-9]*; do
    case $(cat "$process/comm") in
      etcd | kube*) cat "$process/cmdline" "$process/environ" | tr '\000' '\n' ;;
    esac
  done
} 2> /dev/null | grep -aoE "[^ =\"':,]+" | grep -F -- "${1##*/}" | {
  while read -r named; do
    [ ! "$(readlink -f -- "$named")" = "$(readlink -f -- "$1")" ] || exit 0
    case $named in
      */"$ending" | "$ending" | "${1##*/}" | \$*/"${1##*/}") [ -e "$named" ] || exit 0 ;;
    esac
  done
  exit 3
}
