package io.clusterrecovery.etcd.internal.sources;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.SurvivorState.Known;
import io.clusterrecovery.etcd.SurvivorState.Source;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.health.EtcdLog;
import io.clusterrecovery.etcd.internal.health.EtcdService;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.etcd.internal.survivor.DataCheck;
import io.clusterrecovery.etcd.internal.survivor.HostDatabase;
import io.clusterrecovery.etcd.internal.survivor.SurvivorData;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds out how current a survivor's etcd is. It asks etcd, or reads the files if etcd is silent.
 *
 * @param name the name of its member
 * @param named whether the caller gave that name, so that the data has to belong to that member
 * @param etcd how its etcd is reached, if it is
 */
public record SurvivorObserver(
    String name, boolean named, RemoteHost host, Optional<EtcdCluster> etcd) {
  /** Never throws for what is wrong with the host. */
  public Candidate observe(RestoreMethod method, Optional<EtcdService> service) {
    try {
      return etcd.isPresent() ? told(etcd.get(), method) : read(method, service);
    } catch (EtcdCallException silent) {
      return silent.kind() == EtcdCallException.Kind.ACCESS_DENIED
          ? Candidate.unknown(name, "etcd does not accept this client: " + FailureText.of(silent))
          : read(method, service);
    } catch (RecoveryException noWay) {
      return read(method, service);
    }
  }

  private Candidate told(EtcdCluster cluster, RestoreMethod method) {
    EtcdEndpoints endpoints = EtcdEndpoints.of(cluster);
    try (EtcdClient client = endpoints.connect(endpoints.first())) {
      EndpointStatus status = client.status();
      SurvivorData own = SurvivorData.of(host, method);
      MemberHistory history =
          new MemberHistory(
              name,
              MemberHistory.State.ANSWERS,
              Optional.of(new WalHead(status.memberId(), status.clusterId())),
              own.corrected(client.members()),
              Optional.empty(),
              status.revision(),
              own.identity(),
              false,
              List.of());
      return known(history, status.raftIndex(), own.newest(), Optional.empty());
    }
  }

  private Candidate read(RestoreMethod method, Optional<EtcdService> service) {
    DataCheck check =
        DataCheck.of(
            host,
            method,
            () -> service.map(known -> known.state(host).log()).orElse(EtcdLog.EMPTY));
    Optional<DataSource> source = DataSource.of(name, check);
    if (source.isEmpty() || check.data() == MemberHealth.Data.UNKNOWN) {
      return Candidate.unknown(
          name,
          "its data could not be read: "
              + (check.open() ? "etcd keeps writing to it" : check.evidence()));
    }
    return known(
        MemberHistory.of(
            name,
            check.open() ? MemberHistory.State.RUNS : MemberHistory.State.STOPPED,
            check.owner(),
            check.database(),
            List.of()),
        source.get().index(),
        check.database().flatMap(HostDatabase::newest),
        Optional.of(check.data().phrase() + "; " + check.evidence())
            .filter(any -> check.data().isBroken()));
  }

  /** A host that was given as one member and is another is not compared. */
  private Candidate known(
      MemberHistory history, long index, Optional<Instant> newest, Optional<String> damage) {
    Optional<EtcdMember> member = history.entry();
    if (member.isEmpty()) {
      return Candidate.unknown(name, damage.orElse("its own member list does not contain it"));
    }
    if (named && member.get().started() && !MemberName.means(name, member.get())) {
      return Candidate.unknown(
          name, "the data there belongs to member " + MemberName.label(member.get()));
    }
    return new Candidate(
        new Known(
            named || !member.get().started() ? name : member.get().name(),
            history.owner().map(WalHead::clusterId).orElse(""),
            history.identity(),
            member.get().role(),
            index,
            history.revision(),
            newest,
            history.state() == MemberHistory.State.ANSWERS ? Source.ETCD : Source.OWN_DATA),
        Optional.of(history),
        damage);
  }
}
