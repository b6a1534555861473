package io.clusterrecovery.cli.platform;

/**
 * Files on a master by which a client reaches etcd.
 *
 * @param ca the authority
 * @param certificate the client's certificate
 * @param key its key
 * @deprecated use {@link io.clusterrecovery.site.PlatformType.ClientCertificate}
 */
@Deprecated
public record EtcdCertificate(String ca, String certificate, String key) {}
