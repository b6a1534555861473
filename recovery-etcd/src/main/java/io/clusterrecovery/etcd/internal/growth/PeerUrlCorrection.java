package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Change;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.etcd.internal.status.StoredPeerUrls;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Gives the only member of a kept cluster the peer URLs of its settings. Without its flags, {@code
 * etcdutl snapshot restore} stores {@code http://localhost:2380}
 * (etcdutl/etcdutl/snapshot_command.go), at which no other host can join. A new address leaves a
 * wrong one too.
 */
record PeerUrlCorrection(EtcdMember stored, List<URI> wanted) {
  /** {@return the correction, if a person keeps that cluster and its stored URLs are wrong} */
  static Optional<PeerUrlCorrection> find(HistoryGuard guard, List<EtcdMember> members) {
    if (members.size() != 1 || !guard.keep().equals(Optional.of(members.get(0).name()))) {
      return Optional.empty();
    }
    EtcdMember only = members.get(0);
    return guard.known().stream()
        .filter(known -> known.member().equals(guard.keep()))
        .findFirst()
        .flatMap(known ->
            guard
                .observer()
                .service()
                .map(service -> new LocalClient(service.settings(known.host())))
                .filter(own -> StoredPeerUrls.areWrong(known.host(), only, own)))
        .map(own -> new PeerUrlCorrection(only, own.urls("initial-advertise-peer-urls")));
  }

  /** {@return the member's report, as it will be} */
  VoterReport applyTo(VoterReport report) {
    EtcdMember later =
        new EtcdMember(stored.id(), stored.name(), wanted, stored.clientUrls(), stored.role());
    return new VoterReport(
        later, report.health(), List.of(later), report.status(), report.detail());
  }

  Change change() {
    return Change.of(
        "peer-url/" + stored.id(),
        "correct the stored peer URL of " + stored.name(),
        stored.name(),
        join(stored.peerUrls()),
        join(wanted));
  }

  void carryOut(EtcdEndpoints cluster, RunContext run) {
    try (ClusterCalls calls = new ClusterCalls(cluster)) {
      run.change(
          change(),
          () -> {
            run.await(
                Wait.named("etcd lists the new peer URL", Duration.ofMinutes(1)),
                () -> calls.ask(this::update));
          });
    }
  }

  private Poll<Boolean> update(EtcdClient client) {
    client.update(stored.id(), wanted);
    return client.members().stream().anyMatch(member -> member.peerUrls().containsAll(wanted))
        ? Poll.done(true)
        : Poll.notYet("etcd still lists the old one");
  }

  private static String join(List<URI> urls) {
    return urls.stream().map(URI::toString).collect(Collectors.joining(","));
  }
}
