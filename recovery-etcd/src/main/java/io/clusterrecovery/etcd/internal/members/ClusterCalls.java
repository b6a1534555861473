package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdDenial;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Questions put to whichever endpoint of a cluster answers; the one that answered last is asked
 * first, so that a dead one is not waited for each time, and stays connected. Used from one thread.
 */
public final class ClusterCalls implements AutoCloseable {
  private EtcdEndpoints cluster;
  private @Nullable EtcdClient connected;

  public ClusterCalls(EtcdEndpoints cluster) {
    this.cluster = cluster;
  }

  public EtcdEndpoints cluster() {
    return cluster;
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
        Poll<T> answer = question.apply(client(endpoint));
        cluster = cluster.preferring(List.of(endpoint));
        return answer;
      } catch (EtcdCallException e) {
        close();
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

  private EtcdClient client(URI endpoint) {
    EtcdClient there = connected;
    if (there != null && there.endpoint().equals(endpoint)) {
      return there;
    }
    close();
    EtcdClient made = cluster.connect(endpoint);
    connected = made;
    return made;
  }

  @Override
  public void close() {
    EtcdClient there = connected;
    connected = null;
    if (there != null) {
      there.close();
    }
  }
}
