package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Secret;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The caller's settings for one use of a description, besides the way to its hosts.
 *
 * @param keyPassword of the key with which clients reach etcd
 * @param password of etcd's user
 * @param dns more settings for Route 53
 * @param ownHosts the addresses of masters that the description lacks
 * @param foreignHosts the addresses of other clusters' hosts
 * @param snapshot the one that the command restores, or compares with
 */
public record CallerSettings(
    Optional<Secret> keyPassword,
    Optional<Secret> password,
    Consumer<DnsUpdaterBuilder> dns,
    WaitLimits limits,
    List<String> ownHosts,
    List<String> foreignHosts,
    Optional<Path> snapshot,
    OwnInfrastructure own) {

  public static final String OWN_HOST = "--own-host";
  public static final String FOREIGN_HOST = "--foreign-host";

  /** {@return the options by which {@code recover} takes the same hosts} */
  public Stream<String> options() {
    return Stream.concat(
        ownHosts.stream().flatMap(address -> Stream.of(OWN_HOST, address)),
        foreignHosts.stream().flatMap(address -> Stream.of(FOREIGN_HOST, address)));
  }
}
