package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdCallException.Kind;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdConnections;
import io.clusterrecovery.etcd.internal.client.EtcdDenial;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.ClusterCalls;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.members.VoterReport.Health;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Asks every voter of a cluster what it knows, all at the same time; judges nothing. */
public final class MembershipObserver {
  /** The limit of a second try, in limits of a call. */
  private static final int SECOND_TRY = 4;

  private final EtcdEndpoints cluster;
  private final EtcdConnections connections;

  public MembershipObserver(EtcdEndpoints cluster) {
    this.cluster = cluster;
    this.connections = EtcdConnections.unkept(cluster);
  }

  /** Asks over the connections of an operation. */
  MembershipObserver(ClusterCalls calls) {
    this.cluster = calls.cluster();
    this.connections = calls.connections();
  }

  /** Each voter's report, in the order of the first list that was found. */
  public List<VoterReport> reports() {
    List<EtcdMember> voters = members().stream().filter(EtcdMember::votes).toList();
    return Concurrently.map(voters, this::report);
  }

  /**
   * The members as the first endpoint that answers lists them. A busy machine can miss the limit of
   * a call, which includes a new connection. So a late endpoint gets more time before the refusal.
   */
  public List<EtcdMember> members() {
    List<EtcdCallException> failures = new ArrayList<>();
    List<URI> late = new ArrayList<>();
    for (URI endpoint : cluster.urls()) {
      try {
        return connections.read(endpoint, EtcdClient::members);
      } catch (EtcdCallException e) {
        failures.add(e);
        if (e.getCause() instanceof TimeoutException) {
          late.add(endpoint);
        }
      }
    }
    if (!late.isEmpty()) {
      Duration longer = cluster.callLimit().orElse(Duration.ZERO).multipliedBy(SECOND_TRY);
      try {
        return connections.read(late.getFirst(), client -> client.withLimit(longer).members());
      } catch (EtcdCallException e) {
        failures.add(e);
      }
    }
    throw new RefusedException(unanswered(failures), failures.get(0));
  }

  private static Refusal unanswered(List<EtcdCallException> failures) {
    String seen = String.join("; ", failures.stream().map(e -> FailureText.of(e)).toList());
    if (failures.stream().anyMatch(e -> e.kind() == Kind.ACCESS_DENIED)) {
      return new Refusal(
          Code.ETCD_ACCESS_DENIED,
          "etcd does not accept this client: " + seen + ".",
          EtcdDenial.cure(seen, "Check the certificates given with %s.".formatted(Setting.TLS)));
    }
    return new Refusal(
        Code.ETCD_UNREACHABLE,
        "No endpoint of etcd answers: " + seen + ".",
        "Check the addresses and certificates, and look at etcd's log on these hosts.");
  }

  private VoterReport report(EtcdMember voter) {
    if (voter.clientUrls().isEmpty()) {
      return silent(voter, "its etcd has never started");
    }
    List<String> seen = new ArrayList<>();
    for (URI endpoint : voter.clientUrls()) {
      VoterReport report = report(voter, endpoint);
      if (report.health() != Health.SILENT) {
        return report;
      }
      seen.add(report.detail());
    }
    return silent(voter, String.join("; ", seen));
  }

  private VoterReport report(EtcdMember voter, URI endpoint) {
    try {
      return connections.read(endpoint, client -> ask(voter, client));
    } catch (EtcdCallException e) {
      return silent(voter, FailureText.of(e));
    }
  }

  /** Advertised URLs such as {@code https://localhost:2379} lead to another member from here. */
  private static VoterReport ask(EtcdMember voter, EtcdClient client) {
    EndpointStatus status = client.status();
    if (!status.memberId().equals(voter.id())) {
      return silent(
          voter,
          "at %s, member %s answers instead of member %s"
              .formatted(client.endpoint(), status.memberId(), voter.id()));
    }
    return read(voter, client, status, client.members());
  }

  private static VoterReport silent(EtcdMember voter, String detail) {
    return new VoterReport(voter, Health.SILENT, List.of(), Optional.empty(), detail);
  }

  /** An election ends the reads under way (ErrLeaderChanged, server/etcdserver/v3_server.go). */
  private static void readAcrossElection(EtcdClient client) {
    try {
      client.linearizableRead();
    } catch (EtcdCallException e) {
      if (!e.says("leader changed")) {
        throw e;
      }
      client.linearizableRead();
    }
  }

  private static VoterReport read(
      EtcdMember voter, EtcdClient client, EndpointStatus status, List<EtcdMember> members) {
    Optional<EndpointStatus> answered = Optional.of(status);
    try {
      readAcrossElection(client);
      return new VoterReport(voter, Health.HEALTHY, members, answered, "reads");
    } catch (EtcdCallException e) {
      if (e.kind() == Kind.ACCESS_DENIED) {
        throw new RefusedException(unanswered(List.of(e)), e);
      }
      String why = FailureText.of(e);
      return new VoterReport(voter, Health.WITHOUT_QUORUM, members, answered, why);
    }
  }
}
