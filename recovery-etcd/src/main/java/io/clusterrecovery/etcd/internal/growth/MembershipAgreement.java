package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Whether all voters speak of the same cluster. */
record MembershipAgreement(List<VoterReport> reports) {

  /** Whether what they differ in may be what passes by itself: a change that is still spreading. */
  boolean mayYetCome() {
    return reports.stream().allMatch(VoterReport::isHealthy) && (differ() || leaders() > 1);
  }

  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    if (distinct(EndpointStatus::clusterId) > 1) {
      refusals.add(
          new Refusal(
              Code.MEMBER_MISMATCH,
              "The voters belong to different clusters: "
                  + told(s -> "cluster " + s.clusterId())
                  + ".",
              "Some of them may still run from before a restore. Stop those. If the member list contains them, remove them with 'etcdctl member remove ID'."));
    }
    if (differ()) {
      refusals.add(disagree());
    }
    if (leaders() > 1) {
      refusals.add(
          unhealthy("The voters do not follow one leader: " + told(s -> "leader " + s.leader())));
    }
    return refusals;
  }

  private boolean differ() {
    return healthy().stream().map(r -> new HashSet<>(r.members())).distinct().count() > 1;
  }

  private long leaders() {
    return healthy().stream()
        .flatMap(r -> r.status().stream())
        .map(EndpointStatus::leader)
        .distinct()
        .count();
  }

  private List<VoterReport> healthy() {
    return reports.stream().filter(VoterReport::isHealthy).toList();
  }

  private long distinct(Function<EndpointStatus, String> what) {
    return reports.stream().flatMap(r -> r.status().stream()).map(what).distinct().count();
  }

  private String told(Function<EndpointStatus, String> what) {
    return reports.stream()
        .flatMap(r ->
            r.status().map(s -> MemberName.label(r.voter()) + " shows " + what.apply(s)).stream())
        .collect(Collectors.joining("; "));
  }

  private Refusal disagree() {
    List<String> lists =
        healthy().stream().map(r -> MemberName.label(r.voter()) + " lists " + listOf(r)).toList();
    return unhealthy("The voters show different member lists: " + String.join("; ", lists));
  }

  /** A member that another voter lists in another way is shown with all its fields. */
  private String listOf(VoterReport report) {
    return report.members().stream()
        .map(member ->
            healthy().stream()
                    .flatMap(other -> other.members().stream())
                    .anyMatch(other -> other.id().equals(member.id()) && !other.equals(member))
                ? "%s with the client URLs %s".formatted(member.phrase(), member.clientUrls())
                : MemberName.label(member))
        .collect(Collectors.joining(", "));
  }

  private static Refusal unhealthy(String found) {
    return new Refusal(
        Code.MEMBERSHIP_UNHEALTHY,
        found + ".",
        "Wait until the voters agree, then plan again. If they never agree, they do not belong to one cluster: find out which of them should run.");
  }
}
