# shellcheck shell=sh
# Defines the changes of a stopped kubeadm master for the outages of KubeadmNewHosts.
set -eu
cd /etc/kubernetes

# Arguments: the host's address, and the one that its settings and certificates get.
set_up_at() {
  sed -i "s/\\b$1\\b/$2/g" manifests/* ./*.conf
  rm pki/apiserver.crt pki/apiserver.key pki/etcd/server.* pki/etcd/peer.*
  kubeadm init phase certs all --apiserver-advertise-address "$2" --kubernetes-version "$(kubeadm version -o short)" \
    --control-plane-endpoint "$(sed -n 's|.*server: https://||p' admin.conf)"
}

keep_only_keys() {
  cp -a pki /root/pki
  kubeadm reset --force --skip-phases=remove-etcd-member
  rm -rf pki /var/lib/etcd/* /var/lib/cluster-recovery
  mv /root/pki pki
}

# An audit log as kubernetes.io describes it, a further static pod, and the data folder $1.
edit_by_hand() {
  mkdir -p /var/log/kubernetes
  printf '%s\n' 'apiVersion: audit.k8s.io/v1' 'kind: Policy' 'rules: [{level: Metadata, resources: [{resources: [secrets]}]}]' > audit.yaml
  sed -i -e '/^ *- kube-apiserver$/a\    - --audit-policy-file=/etc/kubernetes/audit.yaml\n    - --audit-log-path=/var/log/kubernetes/audit.log' \
    -e '/^    volumeMounts:/a\    - {name: audit, mountPath: /etc/kubernetes/audit.yaml}\n    - {name: log, mountPath: /var/log/kubernetes}' \
    -e '/^  volumes:/a\  - {name: audit, hostPath: {path: /etc/kubernetes/audit.yaml, type: File}}\n  - {name: log, hostPath: {path: /var/log/kubernetes, type: Directory}}' \
    manifests/kube-apiserver.yaml
  pause=$(sed -n 's/.*sandbox_image = //p' /etc/containerd/config.toml)
  printf '%s\n' 'apiVersion: v1' 'kind: Pod' 'metadata: {name: bystander, namespace: kube-system}' \
    "spec: {hostNetwork: true, containers: [{name: pause, image: $pause}]}" > manifests/bystander.yaml
  mkdir -m 700 "$1"
  mv /var/lib/etcd/member "$1"
  sed -i "s|/var/lib/etcd|$1|" manifests/etcd.yaml
}
