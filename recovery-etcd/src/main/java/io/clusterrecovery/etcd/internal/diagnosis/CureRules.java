package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the causes that no restore cures, and makes findings of them: pure functions. */
record CureRules(ClusterObservation seen, MemberRoster roster, MovedHosts moved) {
  static final String FINISH = "Resume that run, or roll it back. 'recover report' lists the runs.";

  private static final String FENCED_SURVIVOR =
      " If neither helps, because the cluster that the run has left is lost, plan a restore on a fenced host: the plan says how to lift the fence.";

  /** {@return one finding for the causes of each rank and kind} */
  List<Finding> find() {
    List<Cause> causes = causes();
    Map<Map.Entry<Rank, Kind>, List<Cause>> alike = new LinkedHashMap<>();
    for (Cause cause : causes) {
      alike
          .computeIfAbsent(
              Map.entry(ranks().of(cause, causes), cause.kind()), key -> new ArrayList<>())
          .add(cause);
    }
    return alike.entrySet().stream()
        .map(one -> finding(one.getKey().getKey(), one.getValue()))
        .toList();
  }

  private CauseRanks ranks() {
    return new CauseRanks(seen, roster, moved);
  }

  private Finding finding(Rank rank, List<Cause> same) {
    return switch (rank) {
      case CONSEQUENCE -> Finding.of(rank, same, List.of());
      case UNSEEN -> Finding.of(rank, same, List.of(mendAccess(same)));
      case HOLD ->
          new Finding(
              rank,
              same,
              List.of(seen.leftovers().release().orElseGet(() -> Prescription.of(cure(same)))));
      default -> Finding.of(rank, same, List.of(cure(same)));
    };
  }

  /** The fault is not on the hosts. But a proxy also fails for a host that is off. */
  private static Advice mendAccess(List<Cause> unasked) {
    List<String> hosts = unasked.stream().map(Cause::host).distinct().toList();
    return Advices.of(
        Action.CURE,
        "This machine could not ask %s, so the cluster may be healthy. %s If you know that a host is off, switch it on, or name it with %s."
            .formatted(
                MemberName.inWords(hosts),
                unasked.stream().map(Cause::cure).distinct().collect(Collectors.joining(" ")),
                Setting.LOST),
        hosts,
        Need.REPAIR);
  }

  /** {@return the causes, the most basic kind first; one that all hosts see is there once} */
  List<Cause> causes() {
    List<Cause> ofMembers = roster.looks().stream().flatMap(look -> causes(look).stream()).toList();
    List<Cause> all = new ArrayList<>(ofMembers);
    seen.causes().stream()
        .filter(cause ->
            CauseTraits.of(cause).urgency() != CauseTraits.Urgency.MINOR
                || ranks().isServed(cause.host())
                || (cause.kind() != Kind.STARTING
                    && ofMembers.stream().anyMatch(own -> ranks().explains(own, cause))))
        .forEach(all::add);
    String serving = roster.reference().map(MemberObservation::name).orElse("");
    for (EtcdMember entry : roster.undescribed()) {
      all.add(
          new Cause(
              Kind.UNDESCRIBED_MEMBER,
              serving,
              "etcd has a member that the description lacks: %s.".formatted(entry.phrase()),
              "Run 'recover diagnose %s', which finds the members from there. If the member's address is unknown there too, add it to 'masters' in a site file."
                      .formatted(serving)
                  + (entry.started()
                      ? ""
                      : " If it is a described host whose peer URL has changed, let the old URL lead to that host again, and put it back into its settings."),
              List.of()));
    }
    all.removeIf(moved::explains);
    Set<Object> once = new HashSet<>();
    return all.stream()
        .filter(cause ->
            once.add(
                CauseTraits.of(cause).scope() == CauseTraits.Scope.CLUSTER
                    ? cause.evidence()
                    : cause))
        .sorted(
            Comparator.comparing((Cause cause) -> CauseTraits.of(cause).urgency())

                // Without its disk, etcd fails in many ways.
                .thenComparing(cause -> cause.kind() != Kind.NOT_MOUNTED)
                // A wrong setting explains why the SDK cannot ask etcd.
                .thenComparing(cause -> cause.kind() != Kind.ETCD_DOWN)

                // A difference explains why components fail, and outlasts their starts.
                .thenComparing(cause -> cause.kind() != Kind.MASTERS_DIFFER)
                .thenComparing(Cause::kind))
        .toList();
  }

  private List<Cause> causes(MemberObservation look) {
    List<Cause> causes = new ArrayList<>(look.causes());
    causes.replaceAll(cause -> withoutStart(cause, look));
    if (roster.mustJoin(look)) {
      // Its etcd is stopped, and gets new data and a new start.
      causes.removeIf(
          cause -> cause.kind() == Kind.PEER_PORT_BLOCKED || cause.kind() == Kind.SLOW_DISK);
      if (!roster.hasQuorum()
          && roster.soundVoters().size() < roster.needed()
          && hasUnreadSource(look)
          && !look.has(Kind.DISK_FULL)) {
        causes.add(
            new Cause(
                Kind.NO_ACCESS,
                look.name(),
                "The SDK cannot read etcd's database, which may have the newest data.",
                "Stop etcd there, since it writes at each start, and check the disk. To give that data up, switch the host off.",
                List.of()));
      }
      return causes;
    }
    if (look.process() == ProcessState.FENCED) {
      causes.add(
          new Cause(
              Kind.UNFINISHED_RUN,
              look.name(),
              "A run of this SDK keeps etcd from starting.",
              FINISH + FENCED_SURVIVOR,
              List.of()));
    } else if (look.host() == Host.ANSWERS && look.data() == Data.UNKNOWN && causes.isEmpty()) {
      causes.add(
          new Cause(
              Kind.NO_ACCESS,
              look.name(),
              "The SDK cannot read etcd's data.",
              look.process() == ProcessState.STARTING
                  ? "etcd writes to its data while it starts. Give it a minute. If this stays so, check its data directory."
                  : "Make etcd's data directory readable: look at its mount, and at 'dmesg'. Read etcd's log %s."
                      .formatted(look.service().controls().log()),
              List.of()));
    }
    return causes;
  }

  private boolean hasUnreadSource(MemberObservation look) {
    return look.data() == Data.LOG_DAMAGED
        && look.progress().unread()
        && roster.votes(look)
        && roster.hasOwnData(look)
        && seen.operator().isEmpty();
  }

  /**
   * Without its data, etcd founds an empty cluster, or returns as a voter that has forgotten its
   * log. So the cure first stops the supervisor. An operator's pod checks the data by itself
   * ({@code discover-etcd-initial-cluster} in github.com/openshift/etcd).
   */
  private Cause withoutStart(Cause cause, MemberObservation look) {
    if (CauseTraits.of(cause).effect() != CauseTraits.Effect.KEEPS_ETCD_DOWN
        || roster.isSound(look)
        || look.runs()
        || look.process() == ProcessState.FENCED
        || look.process() == ProcessState.NOT_INSTALLED
        || (cause.kind() == Kind.NOT_MOUNTED
            && look.service().supervision() == ServiceState.Supervision.STOPPED)
        || seen.operator().isPresent()) {
      return cause;
    }
    List<HostCommand> stop = look.service().controls().stop();
    String how =
        cause.commands().isEmpty()
            ? stop.stream()
                .map(command -> " with '" + String.join(" ", command.words()) + "'")
                .collect(Collectors.joining(" and"))
            : "";
    return new Cause(
        cause.kind(),
        cause.host(),
        cause.evidence(),
        "etcd must not start, because nothing proves that it has its own sound data. First keep it from starting%s, and do not reboot the host. %s"
            .formatted(how, cause.cure()),
        stop.isEmpty() || cause.commands().isEmpty()
            ? List.of()
            : Stream.concat(stop.stream(), cause.commands().stream()).toList());
  }

  /** {@return the cure of causes that have one kind} */
  Advice cure(List<Cause> same) {
    Kind first = same.get(0).kind();
    List<String> hosts = same.stream().map(Cause::host).distinct().toList();
    if (first == Kind.CERTIFICATE_EXPIRED && seen.renewable()) {
      return Advices.of(
          Action.RENEW,
          "Renew the certificates. This needs no API, keeps the old files, and loses nothing.",
          hosts,
          Need.NOTHING);
    }
    if (same.stream().allMatch(ranks()::needsApi)) {
      // Without hosts, the renewal includes the workers.
      return Advices.of(Action.RENEW, same.get(0).cure(), List.of(), Need.NOTHING);
    }
    if (first == Kind.STARTING) {
      return Advices.of(Action.WAIT, same.get(0).cure(), hosts, Need.NOTHING);
    }
    if (first == Kind.NOSPACE) {
      return freeSpace(same.get(0), hosts);
    }
    String end = findCommonEnd(same.stream().map(Cause::cure).distinct().toList());
    String text =
        same.stream()
                .collect(
                    Collectors.groupingBy(
                        cause -> cause.cure().substring(0, cause.cure().length() - end.length()),
                        LinkedHashMap::new,
                        Collectors.mapping(
                            Cause::host, Collectors.toCollection(LinkedHashSet::new))))
                .entrySet()
                .stream()
                .map(cure ->
                    CauseTraits.of(first).scope() == CauseTraits.Scope.SEVERAL_HOSTS
                            || first == Kind.DEAD_ENDPOINT
                        ? cure.getKey()
                        : "On %s: %s".formatted(String.join(", ", cure.getValue()), cure.getKey()))
                .collect(Collectors.joining(" "))
            + end;
    boolean exact = same.stream().noneMatch(cause -> cause.commands().isEmpty());
    return Advices.onHosts(
        Action.CURE,
        text,
        hosts,
        same.stream().flatMap(cause -> cause.commands().stream()).distinct().toList(),
        exact ? Need.NOTHING : Need.REPAIR);
  }

  /**
   * A member serves nobody while it is defragmented, so the remedy refuses without a spare voter.
   */
  private Advice freeSpace(Cause full, List<String> hosts) {
    List<MemberObservation> down = roster.those(look -> roster.votes(look) && !look.quorum());
    boolean tight = !down.isEmpty() && roster.voters() - down.size() <= roster.needed();
    return Advices.of(
        Action.FREE_SPACE,
        (tight
                ? "First bring etcd on %s back, or take it out with 'recover remove' if it is gone for good. "
                    .formatted(MemberRoster.words(down))
                : "")
            + full.cure(),
        hosts,
        tight ? Need.REPAIR : Need.NOTHING);
  }

  /**
   * {@return the last sentences that several cures share, behind a blank} Each keeps its first one.
   */
  static String findCommonEnd(List<String> cures) {
    String first = cures.getFirst();
    for (int at = first.indexOf(". ");
        at >= 0 && cures.size() > 1;
        at = first.indexOf(". ", at + 1)) {
      String end = first.substring(at);
      if (cures.stream().allMatch(cure -> cure.endsWith(end))) {
        return end.substring(1);
      }
    }
    return "";
  }
}
