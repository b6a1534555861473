# shellcheck shell=sh
# Stops the kubelet and the control plane's pods, and prints those that still run. A name also
# matches its operator's pod, which the kubelet starts again later.
set -eu
systemctl stop kubelet.service
for name in etcd-member kube-apiserver kube-controller-manager kube-scheduler; do
  pods=$(crictl pods -name "$name" --state Ready -q)
  for pod in $pods; do
    crictl stopp "$pod" > /dev/null || true
  done
  crictl pods -name "$name" --state Ready -q
done
