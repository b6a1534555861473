package io.clusterrecovery.etcd.internal.space;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.status.EtcdServices;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Looks at the members and their hosts, and plans a {@link SpaceRun}. Changes nothing. */
public record SpacePlanner(String operation, RestoreMethod method, List<SpaceMember> masters) {
  private static final Duration PAGE_LIMIT = Duration.ofMinutes(1);

  public Prepared<Boolean> prepare() {
    try {
      return plan();
    } catch (EtcdCallException e) {
      throw Refusals.refused(
          e.kind() == EtcdCallException.Kind.ACCESS_DENIED
              ? Code.ETCD_ACCESS_DENIED
              : Code.ETCD_UNREACHABLE,
          "The SDK cannot ask etcd: %s.".formatted(FailureText.of(e)),
          "'recover diagnose' looks for the cause.",
          e);
    }
  }

  private Prepared<Boolean> plan() {
    Map<SpaceMember, EndpointStatus> serving = findServing();
    SpaceMember first = serving.keySet().iterator().next();
    List<String> alarms = first.ask(Duration.ZERO, EtcdClient::alarms);
    Map<String, DatabaseQuota> quotas = new TreeMap<>();
    SpaceRun work = new SpaceRun(List.copyOf(serving.keySet()), quotas);
    Plan.Builder plan = Plan.of(operation, "etcd");
    // Without an alarm, the work is still due: a full database raises one only at its next write.
    if (!alarms.stream().allMatch(alarm -> alarm.startsWith("NOSPACE"))) {
      throw Refusals.refused(
          Code.ALARM_ACTIVE,
          "etcd has another alarm than NOSPACE: %s.".formatted(String.join(", ", alarms)),
          "'recover diagnose' shows how to end that first.");
    }
    judgeQuorum(serving, first.ask(Duration.ZERO, EtcdClient::members), plan);
    long live = measure(first);
    for (SpaceMember member : work.members()) {
      DatabaseQuota.of(member.host()).ifPresent(quota -> quotas.put(member.name(), quota));
      checkDisk(member, live, plan);
    }
    quotas.entrySet().stream()
        .flatMap(one -> SpaceRules.findExcess(one.getKey(), one.getValue(), live).stream())
        .limit(1)
        .forEach(plan::refuse);
    work.changes().forEach(plan::change);
    plan.note(
        "The members take turns, with the leader last. The present keys and values have %s MiB."
            .formatted(live >> 20));
    plan.warn(
        "etcd's history is gone afterwards, so clients that watch it have to list their objects again.");
    plan.remains(
        "Find out what has filled etcd, or the alarm comes back: many objects, frequent writes, or no compaction.");
    return new Prepared<>(
        plan.build(),
        acting -> {
          work.carryOut(acting);
          return true;
        });
  }

  /** {@return the voters that serve, which are all of one cluster} */
  private Map<SpaceMember, EndpointStatus> findServing() {
    List<Optional<EndpointStatus>> answers = Concurrently.map(masters, SpaceMember::findServing);
    Map<SpaceMember, EndpointStatus> serving = new LinkedHashMap<>();
    for (int i = 0; i < masters.size(); i++) {
      SpaceMember member = masters.get(i);
      answers
          .get(i)
          .filter(status -> status.role() == EtcdMember.Role.VOTER)
          .ifPresent(status -> serving.put(member, status));
    }
    if (serving.isEmpty()) {
      throw Refusals.refused(
          Code.ETCD_UNREACHABLE,
          "No member of etcd serves.",
          "Space can be freed only with quorum. 'recover diagnose' shows how to get it back.");
    }
    if (serving.values().stream().map(EndpointStatus::clusterId).distinct().count() > 1) {
      throw Refusals.refused(
          Code.TWO_CLUSTERS,
          "The masters serve more than one cluster.",
          "'recover diagnose' shows both sides.");
    }
    return serving;
  }

  private static void judgeQuorum(
      Map<SpaceMember, EndpointStatus> serving, List<EtcdMember> listed, Plan.Builder plan) {
    List<String> ids = serving.values().stream().map(EndpointStatus::memberId).distinct().toList();
    SpaceRules rules =
        new SpaceRules(
            ids,
            listed.stream()
                .filter(one -> one.votes() && !ids.contains(one.id()))
                .map(MemberName::given)
                .sorted()
                .toList());
    rules.findQuorumRisk().ifPresent(plan::refuse);
    if (rules.absent().isEmpty() && rules.pauses()) {
      plan.warn(
          "etcd has no voter to spare, so it answers no reads either while a member is defragmented.");
    }
    if (!rules.absent().isEmpty()) {
      plan.remains(
          "The database of %s stays full. If that raises the alarm again, free the space once more."
              .formatted(String.join(", ", rules.absent())));
    }
  }

  /** etcd reports no size without the history, so this reads all present keys. */
  private static long measure(SpaceMember member) {
    AtomicLong bytes = new AtomicLong();
    member.tell(
        PAGE_LIMIT,
        etcd ->
            etcd.forEachBelow(
                "", (key, value) -> bytes.addAndGet((long) key.length() + value.length)));
    return bytes.get();
  }

  /**
   * etcd writes a copy beside its database ({@code defrag} in server/storage/backend/backend.go).
   * Pages are not full, so the copy can be twice as large as its content.
   */
  private void checkDisk(SpaceMember member, long live, Plan.Builder plan) {
    new StatusObserver(method, EtcdServices.of(method))
        .look(member.host())
        .directory()
        .get()
        .map(folder -> HostFacts.of(member.host(), folder, "localhost", folder).freeBytes())
        .filter(free -> free < 2 * live)
        .ifPresent(free ->
            plan.refuse(
                Code.DISK_FULL,
                "%s has %s MiB free where etcd's data is, and the new database can need %s MiB."
                    .formatted(member.name(), free >> 20, live >> 19),
                "Free some space there. Delete nothing in etcd's folder 'member'."));
  }
}
