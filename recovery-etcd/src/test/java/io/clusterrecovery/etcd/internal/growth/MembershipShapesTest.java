package io.clusterrecovery.etcd.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.MembershipShapes;
import io.clusterrecovery.etcd.MembershipShapes.Kind;
import io.clusterrecovery.etcd.MembershipShapes.Shape;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.growth.MembershipAction.Add;
import io.clusterrecovery.etcd.internal.growth.MembershipAction.Complete;
import io.clusterrecovery.etcd.internal.growth.MembershipAction.Promote;
import io.clusterrecovery.etcd.internal.growth.MembershipAction.Refuse;
import io.clusterrecovery.etcd.internal.growth.MembershipAction.Remove;
import io.clusterrecovery.etcd.internal.growth.MembershipAction.Start;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.members.VoterReport.Health;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules for every move in every cluster of up to seven members. */
// Takes about 25 s: it tries every shape of a cluster.
@Tag("rounds")
@Tag("rest")
class MembershipShapesTest {
  private static final boolean ALL = Boolean.getBoolean("allRounds");
  private static final int MEMBERS = ALL ? 7 : 5;
  private static final int SHAPES = ALL ? 19_000 : 3_000;

  @Test
  void next_everyShape_neverBetsQuorum() {
    AtomicInteger shapes = new AtomicInteger();
    AtomicInteger actions = new AtomicInteger();
    MembershipShapes.upTo(MEMBERS)
        .forEach(shape -> {
          shapes.incrementAndGet();
          actions.addAndGet(walk(shape));
        });

    assertThat(shapes.get()).isGreaterThan(SHAPES);
    assertThat(actions.get()).isGreaterThan(shapes.get() / 10);
  }

  @Test
  void next_everyShape_isCompletedUnlessSomethingIsInTheWay() {
    MembershipShapes.upTo(MEMBERS)
        .forEach(shape -> {
          List<MembershipAction> actions = MembershipForecast.of(shape.reports(), shape.wanted());
          MembershipAction last = actions.getLast();
          assertThat(last)
              .as("%s: %s", shape, actions)
              .isInstanceOf(hasAnObstacle(shape, actions) ? Refuse.class : Complete.class);
        });
  }

  /** Follows the decisions to their end, and gives how many moves there were. */
  private static int walk(Shape shape) {
    List<VoterReport> now = shape.reports();
    int actions = 0;
    MembershipAction action = MembershipDecision.next(now, shape.wanted());
    while (action.change().isPresent()) {
      actions++;
      assertThat(actions).as("%s", shape).isLessThan(40);
      check(shape, now, action);
      now = MembershipForecast.after(action, now);
      action = MembershipDecision.next(now, shape.wanted());
    }
    if (action instanceof Refuse refuse) {
      assertThat(refuse.why()).as("%s", shape).isNotEmpty();
    }
    return actions;
  }

  private static void check(Shape shape, List<VoterReport> before, MembershipAction action) {
    Supplier<String> what = () -> shape + ": " + action;
    List<VoterReport> after = MembershipForecast.after(action, before);
    if (!(action instanceof Start)) {
      assertThat(up(before)).as(what).isGreaterThanOrEqualTo(needed(before));
      assertThat(up(after)).as(what).isGreaterThanOrEqualTo(needed(after));
    }
    if (action instanceof Remove remove) {
      assertThat(health(remove.member(), before)).as(what).isNotEqualTo(Health.HEALTHY);
      assertThat(remove.member().name()).as(what).contains("_REPLACED");
    }
    if (action instanceof Add || action instanceof Promote) {
      assertThat(before).as(what).allMatch(r -> r.health() == Health.HEALTHY);
      assertThat(MembershipRules.members(before)).as(what).allMatch(EtcdMember::started);
    }
    if (action instanceof Add add) {
      assertThat(add.role()).isEqualTo(EtcdMember.Role.LEARNER);
      assertThat(MembershipRules.members(before)).as(what).allMatch(EtcdMember::votes);
      assertThat(MembershipRules.members(before)).as(what).noneMatch(m -> isDead(shape, m));
    }
  }

  private static boolean isDead(Shape shape, EtcdMember member) {
    return shape.wanted().stream().anyMatch(w -> w.replaces(member));
  }

  private static long up(List<VoterReport> reports) {
    return reports.stream().filter(VoterReport::isHealthy).count();
  }

  private static int needed(List<VoterReport> reports) {
    return new Quorum(reports.size()).needed();
  }

  private static Health health(EtcdMember member, List<VoterReport> reports) {
    return reports.stream()
        .filter(r -> r.voter().equals(member))
        .findFirst()
        .map(VoterReport::health)
        .orElse(Health.SILENT);
  }

  /** Strays are in the way of what is still to come alone. */
  private static boolean hasAnObstacle(Shape shape, List<MembershipAction> actions) {
    boolean stray = has(shape, Kind.LEARNER_STRAY, Kind.UNSTARTED_STRAY);
    return has(shape, Kind.SILENT, Kind.HEALTHY_REPLACED)
        || (stray && !isThere(shape, actions))
        || (up(shape.reports()) < needed(shape.reports()) && !startIsWhatIsMissing(shape));
  }

  private static boolean isThere(Shape shape, List<MembershipAction> actions) {
    List<VoterReport> then = shape.reports();
    for (MembershipAction action : actions.subList(0, actions.size() - 1)) {
      then = MembershipForecast.after(action, then);
    }
    List<EtcdMember> members = MembershipRules.members(then);
    return shape.wanted().stream()
        .allMatch(w -> MembershipRules.stage(members, w) == MemberStarter.Stage.VOTER);
  }

  private static boolean startIsWhatIsMissing(Shape shape) {
    long answer = shape.reports().stream().filter(r -> r.health() != Health.SILENT).count();
    return has(shape, Kind.UNSTARTED_VOTER_WANTED) && answer + 1 >= needed(shape.reports());
  }

  private static boolean has(Shape shape, Kind... kinds) {
    return List.of(kinds).stream().anyMatch(kind -> shape.kinds().getOrDefault(kind, 0) > 0);
  }
}
