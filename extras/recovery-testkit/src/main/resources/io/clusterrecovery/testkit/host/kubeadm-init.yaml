# All is as kubeadm leaves it by default, but for what a lab's hosts need; each setting says why.
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
# Chosen beforehand, so that nobody has to read them from kubeadm's output.
bootstrapTokens:
- token: @TOKEN@
certificateKey: @CERTIFICATE_KEY@
nodeRegistration:
  # Only the checks that this machine has failed.
  ignorePreflightErrors: [@IGNORED@]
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
# CoreDNS needs a pod network. A drill adds both.
dns:
  disabled: true
networking:
  podSubnet: 10.244.0.0/16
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
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
# The pod is privileged, and the kernel is the machine's. With these values, kube-proxy sets nothing
# in it (Kubernetes' source, cmd/kube-proxy/app/server_linux.go and pkg/proxy/iptables/proxier.go).
conntrack:
  maxPerCore: 0
  tcpEstablishedTimeout: 0s
  tcpCloseWaitTimeout: 0s
iptables:
  localhostNodePorts: false
oomScoreAdj: 0
