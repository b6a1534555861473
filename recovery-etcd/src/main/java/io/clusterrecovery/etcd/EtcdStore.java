package io.clusterrecovery.etcd;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.ApiServerLease;
import io.clusterrecovery.ClusterStore;
import io.clusterrecovery.Code;
import io.clusterrecovery.MemberList;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.internal.KubernetesPrefixes;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The etcd that stores the objects of a Kubernetes API, for checks after a restore. Immutable and
 * thread-safe. Each call opens and closes its own connection.
 */
public final class EtcdStore implements ClusterStore, MemberList {

  private static final String API_SERVERS = "masterleases/";

  private final EtcdCluster cluster;

  private EtcdStore(EtcdCluster cluster) {
    this.cluster = cluster;
  }

  /** {@return the store in this etcd} */
  public static EtcdStore of(EtcdCluster cluster) {
    return new EtcdStore(requireNonNull(cluster, "cluster"));
  }

  @Override
  public long revision() {
    return ask(client -> {
      // A member that is behind would tell of a revision that is long past.
      client.linearizableRead();
      return client.status().revision();
    });
  }

  @Override
  public List<String> alarms() {
    return ask(EtcdClient::alarms);
  }

  @Override
  public List<ApiServerLease> apiServers() {
    return ask(client -> {
      List<ApiServerLease> leases = new ArrayList<>();
      for (String prefix : KubernetesPrefixes.ALL) {
        String folder = prefix + API_SERVERS;
        for (Map.Entry<String, Long> key : client.keysBelow(folder).entrySet()) {
          String address = key.getKey().substring(folder.length());
          leases.add(new ApiServerLease(address, key.getKey(), key.getValue()));
        }
      }
      return leases;
    });
  }

  @Override
  public boolean forget(ApiServerLease lease) {
    return ask(client -> client.deleteUnchanged(lease.key(), lease.version()));
  }

  @Override
  public List<MemberList.Entry> members() {
    return ask(EtcdClient::members).stream()
        .map(member -> new MemberList.Entry(member.name(), member.peerUrls(), member.votes()))
        .toList();
  }

  private <T> T ask(Function<EtcdClient, T> question) {
    Poll<T> answer = answer(question);
    if (answer instanceof Poll.Done<T> done) {
      return done.value();
    }
    if (answer instanceof Poll.Never<T> never) {
      throw unusable(never.code(), never.found(), never.next());
    }
    String found = cluster + " does not answer: " + ((Poll.NotYet<T>) answer).seen() + ".";
    throw unusable(
        Code.ETCD_UNREACHABLE, found, "Check the endpoints, and check that etcd runs there.");
  }

  private <T> Poll<T> answer(Function<EtcdClient, T> question) {
    try (ClusterCalls calls = new ClusterCalls(EtcdEndpoints.of(cluster))) {
      return calls.ask(client -> Poll.done(question.apply(client)));
    }
  }

  private static RecoveryException unusable(Code code, String found, String next) {
    return refused(code, found, next);
  }

  @Override
  public String toString() {
    return cluster.toString();
  }
}
