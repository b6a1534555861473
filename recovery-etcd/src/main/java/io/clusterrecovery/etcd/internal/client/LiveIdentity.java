package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.etcd.ClusterIdentity;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Asks a running etcd which Kubernetes cluster it has. */
public final class LiveIdentity {
  /** A namespace has no owner, so its first UUID is its own, in protobuf and in JSON. */
  private static final Pattern UID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private LiveIdentity() {}

  /** {@return the cluster at an endpoint; empty also if that does not answer} */
  public static Optional<ClusterIdentity> at(
      EtcdEndpoints cluster, URI endpoint, List<ClusterIdentity> expected) {
    try (EtcdClient client = cluster.connect(endpoint)) {
      return of(client, expected);
    } catch (EtcdCallException e) {
      return Optional.empty();
    }
  }

  /**
   * {@return the cluster; empty if there is none, or its namespaces are encrypted}
   *
   * @param expected clusters whose prefixes are tried before the usual ones
   */
  public static Optional<ClusterIdentity> of(EtcdClient client, List<ClusterIdentity> expected) {
    return Stream.concat(
            expected.stream().map(ClusterIdentity::prefix),
            Stream.of("/registry", "/kubernetes.io"))
        .distinct()
        .flatMap(prefix ->
            client.value(prefix + "/namespaces/kube-system").stream()
                .flatMap(
                    value -> UID.matcher(new String(value, StandardCharsets.ISO_8859_1)).results())
                .map(uid -> new ClusterIdentity(prefix, uid.group())))
        .findFirst();
  }
}
