package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdConnections;
import io.clusterrecovery.etcd.internal.client.EtcdDenial;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import java.net.URI;
import java.util.List;
import java.util.function.Function;

/**
 * Questions put to whichever endpoint of a cluster answers; the one that answered last is asked
 * first, so that a dead one is not waited for each time. Each one that answers stays connected.
 * Used from one thread.
 */
public final class ClusterCalls implements AutoCloseable {
  private EtcdEndpoints cluster;
  private final EtcdConnections connections;

  public ClusterCalls(EtcdEndpoints cluster) {
    this.cluster = cluster;
    this.connections = new EtcdConnections(cluster);
  }

  public EtcdEndpoints cluster() {
    return cluster;
  }

  public EtcdConnections connections() {
    return connections;
  }

  /** Asks voters that are known by now too: the endpoints that were given may all be dead. */
  public void learn(List<VoterReport> reports) {
    cluster =
        cluster.preferring(
            reports.stream()
                .filter(VoterReport::isHealthy)
                .flatMap(r -> r.voter().clientUrls().stream())
                .toList());
  }

  /**
   * The question is put again when etcd would not or did not answer: what was done is looked up.
   */
  public <T> Poll<T> ask(Function<EtcdClient, Poll<T>> question) {
    String seen = "no endpoint";
    for (URI endpoint : cluster.urls()) {
      try {
        Poll<T> answer = connections.call(endpoint, question);
        cluster = cluster.preferring(List.of(endpoint));
        return answer;
      } catch (EtcdCallException e) {
        if (e.kind() == EtcdCallException.Kind.ACCESS_DENIED) {
          return Poll.never(
              Code.ETCD_ACCESS_DENIED,
              FailureText.of(e) + ".",
              EtcdDenial.cure(FailureText.of(e), "Check the certificates."));
        }
        seen = FailureText.of(e);
      }
    }
    return Poll.notYet(seen);
  }

  @Override
  public void close() {
    connections.close();
  }
}
