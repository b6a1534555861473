package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.internal.balancer.Seen;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealthStateEnum;

/** Generated load balancers. The oracle reads the fake's own targets, of all its groups. */
@Tag("rounds")
@Tag("rest")
class BalancerGoalPropertyTest {
  private static final int BALANCERS = Boolean.getBoolean("allRounds") ? 1_500 : 200;
  private static final String SURVIVOR = "10.0.0.1";
  private static final String LOST = "10.0.0.2";
  private static final String NEW = "10.0.0.3";

  @Test
  void update_anyBalancer_succeedsPlainlyOnlyIfTrafficGoesToTheWantedTargets() {
    long plain =
        LongStream.range(0, BALANCERS).filter(BalancerGoalPropertyTest::succeedsPlainly).count();

    assertThat(plain).isBetween(BALANCERS / 5L, BALANCERS * 9L / 10);
  }

  @Test
  void runbook_oneStepForEachGroup_leavesNoTaskForTheSecondGroup() {
    FakeElb elb = new FakeElb(1);
    Runbook.Builder book = Runbook.named("groups").clock(new FakeClock());
    for (String name : List.of("api", "ignition")) {
      FakeGroup group = elb.group(name);
      group.put(Seen.target(SURVIVOR), TargetHealthStateEnum.HEALTHY);
      group.put(Seen.target(LOST), TargetHealthStateEnum.UNHEALTHY);
      book.step(
          name,
          LoadBalancerUpdater.on(elb)
              .targets(SURVIVOR)
              .leaving(LOST)
              .targetGroup(group.arn())
              .build());
    }

    assertThat(book.build().plan().remaining()).isEmpty();
    assertThat(book.build().run().orThrow().remaining()).isEmpty();
  }

  private static boolean succeedsPlainly(long seed) {
    Random random = new Random(seed * 7919);
    FakeElb elb = balancer(random);
    List<FakeGroup> named = elb.groups().subList(0, 1 + random.nextInt(elb.groups().size()));
    boolean registerOnly = random.nextInt(4) == 0;
    LoadBalancerUpdaterBuilder updater =
        LoadBalancerUpdater.on(elb).targets(SURVIVOR, NEW).leaving(LOST);
    named.forEach(group -> updater.targetGroup(group.arn()));
    FakeClock clock = new FakeClock();
    try {
      RunContext run = RunContext.builder().clock(clock).build();
      if (!run.carryOut((registerOnly ? updater.registerOnly() : updater).build())
          .remaining()
          .isEmpty()) {
        return false;
      }
    } catch (RecoveryException e) {
      assertThat(e.code()).as("seed %s", seed).isEqualTo(Code.TARGET_INVALID);
      return false;
    } finally {
      assertThat(clock.elapsed())
          .as("seed %s: no wait for a final answer", seed)
          .isLessThan(Duration.ofMinutes(1));
    }
    for (FakeGroup group : elb.groups()) {
      if (named.contains(group)) {
        assertThat(group.registered()).as("seed %s", seed).contains(target(SURVIVOR), target(NEW));
        assertThat(group.outOfZone).as("seed %s", seed).isEmpty();
      }
      if (!registerOnly || !named.contains(group)) {
        assertThat(group.registered()).as("seed %s", seed).doesNotContain(target(LOST));
      }
    }
    return true;
  }

  /** The lost host is dead, and drains for longer than any limit. */
  private static FakeElb balancer(Random random) {
    FakeElb elb = new FakeElb(1);
    boolean outOfZone = random.nextInt(4) == 0;
    for (int i = random.nextInt(3); i >= 0; i--) {
      FakeGroup group = elb.group("g" + i);
      group.put(Seen.target(SURVIVOR), TargetHealthStateEnum.HEALTHY);
      if (random.nextInt(3) != 0) {
        group.put(Seen.target(LOST), TargetHealthStateEnum.UNHEALTHY);
      }
      if (random.nextInt(4) == 0) {
        group.register(Seen.target(NEW));
      }
      if (outOfZone) {
        group.outOfZone.add(NEW);
      }
    }
    elb.world(
        new FakeElb.World() {
          @Override
          public void pass(FakeGroup group) {
            group.change(state ->
                state == TargetHealthStateEnum.INITIAL && random.nextBoolean()
                    ? TargetHealthStateEnum.HEALTHY
                    : state);
          }
        });
    return elb;
  }

  private static String target(String address) {
    return Seen.target(address).toString();
  }
}
