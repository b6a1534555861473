package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One voter's view of the cluster.
 *
 * @param voter the voter
 * @param health how it is
 * @param members the members as it lists them; empty if it did not answer
 * @param status which cluster it is of, whom it follows and how far its log is, if it answered
 * @param detail what was seen, for people
 */
public record VoterReport(
    EtcdMember voter,
    Health health,
    List<EtcdMember> members,
    Optional<EndpointStatus> status,
    String detail) {

  public enum Health {
    /** A linearizable read through it succeeded. */
    HEALTHY,
    /** It answers, and cannot read. */
    WITHOUT_QUORUM,
    /** It does not answer, or another member answers at its URLs. */
    SILENT
  }

  public boolean isHealthy() {
    return health == Health.HEALTHY;
  }

  /** The text for a plan; how far its log is changes all the time, and is left out. */
  public String shown() {
    String words = health.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return status.map(s -> words + ", etcd " + s.version()).orElse(words);
  }

  /**
   * Whether the reports show that quorum is lost: a voter says that it has no leader, and none can
   * read. Silence shows nothing, because it may be a matter of the way from here.
   */
  public static boolean showLostQuorum(List<VoterReport> reports) {
    return reports.stream().noneMatch(VoterReport::isHealthy)
        && reports.stream().flatMap(r -> r.status().stream()).anyMatch(s -> !s.seesLeader());
  }

  /** The id of the cluster that they are of, as the first that answers tells it. */
  public static Optional<String> clusterId(List<VoterReport> reports) {
    return reports.stream()
        .flatMap(report -> report.status().stream())
        .map(EtcdClient.EndpointStatus::clusterId)
        .findFirst();
  }
}
