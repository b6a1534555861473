# shellcheck shell=sh
# Tells by its exit status whether a recovery needs a certificate. Argument: its path.
# CertificateUse has the meaning of each status.

# OpenShift 4.4 and later. The restore needs the certificates that etcd's present pod and the restore
# pods name, except those for metrics. Old revisions of the pod stay on the host and do not count
# (cluster-etcd-operator 3af8b9d6c, bindata/etcd and pkg/operator/starter.go). The API server's pod
# renews the control plane's certificates without needing any of them
# (cluster-kube-apiserver-operator e9bc90906, bindata/assets/kube-apiserver/pod.yaml and
# pkg/operator/certrotationcontroller/certrotationcontroller.go).
resources=/etc/kubernetes/static-pod-resources
pods=$(cat /etc/kubernetes/manifests/etcd-pod.yaml \
  "$resources"/etcd-certs/configmaps/restore-etcd-pod/*pod.yaml 2> /dev/null)
if [ -n "$pods" ] && [ -d "$resources/etcd-certs" ]; then
  case $1 in
    "$resources"/etcd-certs/secrets/*/etcd-serving-metrics-*) exit 3 ;;
    "$resources"/etcd-certs/configmaps/*metrics-*) exit 3 ;;
    "$resources"/etcd-certs/*) case $pods in *"/${1#"$resources"/etcd-certs/}"*) exit 0 ;; esac ;;
    "$resources"/*-certs/secrets/user-serving-cert*) exit 3 ;;
    "$resources"/kube-*-certs/*) exit 4 ;;
    /var/lib/kubelet/pki/kubelet-*-current.pem) exit 5 ;;
  esac
  exit 3
fi

# Elsewhere, a certificate is needed if it is a kubeconfig of the control plane, or if a manifest,
# unit, configuration or process names it. A pod may see the file at another path, and a setting may
# begin with a variable. So a name that does not exist on the host counts if it ends as the path does.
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
