apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: true
  x509:
    clientCAFile: /etc/kubernetes/pki/ca.crt
authorization:
  mode: Webhook
cgroupDriver: cgroupfs
cgroupsPerQOS: @POD_CGROUPS@
clusterDNS:
- 10.96.0.10
clusterDomain: cluster.local
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
enforceNodeAllocatable:
- none
# An image that is removed for its room cannot be pulled again here.
evictionHard:
  memory.available: 0%
  nodefs.available: 0%
  imagefs.available: 0%
imageGCHighThresholdPercent: 100
failCgroupV1: false
failSwapOn: false
nodeStatusUpdateFrequency: 4s
resolvConf: /etc/resolv.conf
rotateCertificates: true
serverTLSBootstrap: @SERVING_REQUESTS@
staticPodPath: /etc/kubernetes/manifests
