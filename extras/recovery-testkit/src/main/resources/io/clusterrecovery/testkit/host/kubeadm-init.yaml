# All is as kubeadm leaves it by default, but for what a lab's hosts need; each setting says why.
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
# Chosen beforehand, so that nobody has to read them from kubeadm's output.
bootstrapTokens:
- token: @TOKEN@
certificateKey: @CERTIFICATE_KEY@
# Without a default route, neither kubeadm nor the kubelet can choose an address.
localAPIEndpoint:
  advertiseAddress: @ADDRESS@
nodeRegistration:
  kubeletExtraArgs:
  - name: node-ip
    value: @ADDRESS@
skipPhases:
# It checks the kernel's modules and settings, which are the machine's.
- preflight
# The images of kube-proxy and CoreDNS cannot be had.
- addon
# Longer than kubeadm's own, for a machine that has other work.
timeouts:
  controlPlaneComponentHealthCheck: 10m
  kubeletHealthCheck: 10m
  kubernetesAPICall: 5m
  etcdAPICall: 5m
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
# By default kubeadm asks the network for the newest version.
kubernetesVersion: v@KUBERNETES@
# What more than one master needs.
controlPlaneEndpoint: @ENDPOINT@:6443
etcd:
  local:
    # Labs have several versions of etcd.
    imageTag: @ETCD@-0
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# The machine may have the first version of cgroups, swap, and no systemd that makes groups for pods.
cgroupDriver: cgroupfs
enforceNodeAllocatable:
- none
failCgroupV1: false
failSwapOn: false
# An image that is removed for its room cannot be pulled again here.
evictionHard:
  memory.available: 0%
  nodefs.available: 0%
  imagefs.available: 0%
imageGCHighThresholdPercent: 100
# False is the default; some tests want otherwise.
serverTLSBootstrap: @SERVING_REQUESTS@
