# As kubeadm-init.yaml, which says why.
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken:
    token: @TOKEN@
    apiServerEndpoint: @ENDPOINT@:6443
    caCertHashes:
    - @CA_HASH@
controlPlane:
  certificateKey: @CERTIFICATE_KEY@
  localAPIEndpoint:
    advertiseAddress: @ADDRESS@
nodeRegistration:
  ignorePreflightErrors: [@IGNORED@]
