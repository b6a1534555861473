package io.clusterrecovery.etcd.internal.components;

/** The files of a master whose content the other masters rely on. */
enum SharedFile {
  CLIENT_CA(Component.API_SERVER, "client-ca-file", Kind.CERTIFICATES),
  FRONT_PROXY_CA(Component.API_SERVER, "requestheader-client-ca-file", Kind.CERTIFICATES),
  ETCD_CA(Component.API_SERVER, "etcd-cafile", Kind.CERTIFICATES),
  KUBELET_CA(Component.API_SERVER, "kubelet-certificate-authority", Kind.CERTIFICATES),
  ROOT_CA(Component.CONTROLLER_MANAGER, "root-ca-file", Kind.CERTIFICATES),
  ETCD_CLIENT_CA(Component.ETCD, "trusted-ca-file", Kind.CERTIFICATES),
  PEER_CA(Component.ETCD, "peer-trusted-ca-file", Kind.CERTIFICATES),
  SERVING(Component.API_SERVER, "tls-cert-file", Kind.CERTIFICATES),
  KUBELET_CLIENT(Component.API_SERVER, "kubelet-client-certificate", Kind.CERTIFICATES),
  FRONT_PROXY_CLIENT(Component.API_SERVER, "proxy-client-cert-file", Kind.CERTIFICATES),
  SIGNER(Component.CONTROLLER_MANAGER, "cluster-signing-cert-file", Kind.CERTIFICATES),
  PEER(Component.ETCD, "peer-cert-file", Kind.CERTIFICATES),
  TOKEN_KEYS(Component.API_SERVER, "service-account-key-file", Kind.KEYS),
  TOKEN_SIGNER(Component.API_SERVER, "service-account-signing-key-file", Kind.KEYS),
  LEGACY_TOKEN_SIGNER(Component.CONTROLLER_MANAGER, "service-account-private-key-file", Kind.KEYS),
  ENCRYPTION(Component.API_SERVER, "encryption-provider-config", Kind.ENCRYPTION);

  /** Tells {@code public-parts.sh} which part of a file may leave the host. */
  enum Kind {
    CERTIFICATES,
    KEYS,
    ENCRYPTION
  }

  final Component component;
  final String flag;
  final Kind kind;

  SharedFile(Component component, String flag, Kind kind) {
    this.component = component;
    this.flag = flag;
    this.kind = kind;
  }

  String label() {
    return component.program() + "'s --" + flag;
  }
}
