package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdConnections;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.internal.shared.text.SideBySide;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares the member lists, leaders and revisions of the serving members. They are asked at
 * different moments, so only a difference that a second look confirms counts. Changes nothing.
 */
final class MemberViews {
  private MemberViews() {}

  /** One member's answers after a linearizable read. */
  record View(String host, String members, String leader, long revision) {
    static View of(String host, EtcdClient.EndpointStatus status, List<EtcdMember> members) {
      return new View(
          host,
          members.stream().map(EtcdMember::id).sorted().collect(Collectors.joining(" + ")),
          status.leader(),
          status.revision());
    }
  }

  /**
   * {@return the cause, if the members are not one cluster} Hashes end at the oldest revision, and
   * miss later writes.
   */
  static Optional<Cause> compare(List<MemberObserver.Seen> all, Consumer<String> unproven) {
    List<MemberObserver.Seen> serving =
        all.stream().filter(one -> one.look().quorum() && !one.look().isIncomplete()).toList();
    List<View> first =
        serving.stream()
            .map(one ->
                View.of(
                    one.look().name(),
                    one.reply().answer().orElseThrow().status(),
                    one.look().members()))
            .toList();
    if (first.stream()
            .map(view -> List.of(view.members(), view.leader(), view.revision()))
            .distinct()
            .count()
        < 2) {
      return Optional.empty();
    }
    try {
      return judge(first, Concurrently.map(serving, MemberViews::askAgain));
    } catch (EtcdCallException | RecoveryException e) {
      unproven.accept(
          "the members have one member list, leader and revision (%s)"
              .formatted(FailureText.of(e)));
      return Optional.empty();
    }
  }

  private static View askAgain(MemberObserver.Seen member) {
    EtcdEndpoints etcd = member.reply().etcd().orElseThrow();
    try (EtcdConnections open = new EtcdConnections(etcd)) {
      return open.call(
          etcd.first(),
          client -> {
            client.linearizableRead();
            return View.of(member.look().name(), client.status(), client.members());
          });
    }
  }

  /**
   * A pure function. In one cluster, a linearizable read has each revision that any member has
   * shown before.
   */
  static Optional<Cause> judge(List<View> first, List<View> second) {
    long reached = first.stream().mapToLong(View::revision).max().orElse(0);
    return steadyDifference("member lists", first, second, View::members)
        .or(() -> steadyDifference("leaders", first, second, View::leader))
        .or(() ->
            second.stream()
                .filter(view -> view.revision() < reached)
                .findFirst()
                .map(any -> cause("data", show(second, view -> "revision " + view.revision()))));
  }

  private static Optional<Cause> steadyDifference(
      String subject, List<View> first, List<View> second, Function<View, String> value) {
    return Optional.of(show(second, value))
        .filter(shown ->
            shown.differs()
                && first.stream().map(value).toList().equals(second.stream().map(value).toList()))
        .map(shown -> cause(subject, shown));
  }

  private static SideBySide show(List<View> views, Function<View, String> value) {
    return SideBySide.of(views.stream().collect(Collectors.toMap(View::host, value)));
  }

  private static Cause cause(String subject, SideBySide shown) {
    return new Cause(
        Cause.Kind.MEMBERS_DIFFER,
        shown.oddHost(),
        "The members of etcd have different %s. %s.".formatted(subject, shown),
        "Save a snapshot of each member, and compare them with 'recover diff'. You choose one side. The others join again with 'recover replace', which loses the writes that only they have.",
        List.of());
  }
}
