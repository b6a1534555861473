package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.testkit.memory.internal.etcd.Disaster.Fate;
import io.clusterrecovery.testkit.memory.internal.etcd.Operator.Ended;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullUnmarked;

/** An operator who does what failures say, while nothing else goes wrong. */
@NullUnmarked
final class AdviceFollower {
  private static final Duration TO_START = Duration.ofSeconds(20);

  private final World world;
  private final Disaster disaster;
  private final Operator operator;

  AdviceFollower(World world, Disaster disaster, Operator operator) {
    this.world = world;
    this.disaster = disaster;
    this.operator = operator;
  }

  /** Goes on until the cluster works, in so many rounds at most. */
  void follow(Ended first, int rounds) {
    Ended last = first;
    for (int i = 0; i < rounds && !last.isDone(); i++) {
      if (last.failure().map(RecoveryException::code).filter(this::isDoneBy).isPresent()) {
        return;
      }
      last.failure().ifPresent(this::mendHosts);
      world.scheduler().pass(TO_START);
      last = operator.resume(new Program("again" + i));
    }
    if (!last.isDone()) {
      world.violated("the advice does not work: " + last);
    }
  }

  /** A flaw that no failure names is never mended. */
  private void mendHosts(RecoveryException failure) {
    world.machines().stream()
        .filter(machine -> machine.flaw.isNamedIn(failure.found()))
        .forEach(machine -> machine.flaw = Flaw.NONE);
    if (failure.code() == Code.ALARM_ACTIVE && failure.next().contains("alarm disarm")) {
      world.alarmed.clear();
    }
  }

  /** Does what there is to be done beside the SDK; whether the cluster then works without it. */
  private boolean isDoneBy(Code code) {
    if (code == Code.MEMBERSHIP_UNHEALTHY || code == Code.VERIFICATION_FAILED) {
      removeStranger();
    }
    if (code != Code.QUORUM_IS_THERE && code != Code.LOST_MEMBER_ALIVE) {
      return false;
    }
    if (code == Code.QUORUM_IS_THERE) {
      world.machines().stream().filter(m -> m.on && m.data != null).forEach(world.etcd()::start);
    }
    world.scheduler().pass(TO_START);
    if (!world.etcd().taking().isEmpty()) {
      return true;
    }
    Map.copyOf(disaster.fates()).forEach(this::stopLiving);
    return false;
  }

  /** "Remove it with 'etcdctl member remove'." */
  private void removeStranger() {
    world.machines().stream()
        .filter(world.etcd()::reads)
        .findFirst()
        .ifPresent(at ->
            at.data.agreed().members().stream()
                .filter(member -> member.peerUrls().contains(Trouble.STRANGER))
                .forEach(member -> world.etcd().commit(at, now -> now.remove(member.id()))));
  }

  /** "Stop it, and make sure that it does not start again": it is switched off for good. */
  private void stopLiving(String name, Fate fate) {
    if (fate == Fate.TAKEN_FOR_LOST || fate == Fate.CUT_OFF) {
      disaster.lose(name);
    }
  }
}
