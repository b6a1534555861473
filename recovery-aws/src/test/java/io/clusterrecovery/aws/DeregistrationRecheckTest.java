package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.balancer.Seen;
import io.clusterrecovery.testkit.FakeClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealthStateEnum;

/** The health of targets changes after the plan, and the look before a deregistration sees it. */
class DeregistrationRecheckTest {
  private static final Target STAYING = Seen.target("10.0.0.1");
  private static final Target OLD = Seen.target("10.0.0.3");
  private static final Target OTHER_OLD = Seen.target("10.0.0.4");

  private final FakeElb elb = new FakeElb(1);
  private final FakeGroup group = elb.group("internal");
  private final LoadBalancerUpdaterBuilder updater =
      LoadBalancerUpdater.on(elb).targetGroup(group.arn());
  private final RunContext run =
      RunContext.builder().clock(new FakeClock()).listener(EventListener.NONE).build();

  DeregistrationRecheckTest() {
    group.put(STAYING, TargetHealthStateEnum.HEALTHY);
  }

  @Test
  void update_newTargetDoesNotBecomeHealthy_deregistersNothing() {
    group.put(OLD, TargetHealthStateEnum.HEALTHY);
    updater.targets(STAYING.id(), "10.0.0.5").leaving(OLD.id());

    assertThatThrownBy(() -> run.carryOut(updater.build())).isInstanceOf(RecoveryException.class);

    assertThat(group.registered()).contains(OLD.toString(), "10.0.0.5:6443");
  }

  @Test
  void update_unnamedTargetIsHealthyAgain_staysRegistered() {
    group.put(OLD, TargetHealthStateEnum.UNHEALTHY);
    var planned = updater.targets(STAYING.id()).build().prepare(run);
    assertThat(planned.plan().refusals()).isEmpty();
    group.put(OLD, TargetHealthStateEnum.HEALTHY);

    assertThatThrownBy(() -> planned.act().apply(run)).hasMessageContaining(OLD.id());

    assertThat(elb.changing()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"DRAINING", "HEALTHY"})
  void update_stayingTargetFailsAfterTheFirstDeregistration_keepsTheLastHealthyOne(
      TargetHealthStateEnum shownForTheFirst) {
    group.put(OLD, TargetHealthStateEnum.HEALTHY);
    group.put(OTHER_OLD, TargetHealthStateEnum.HEALTHY);
    elb.world(
        new FakeElb.World() {
          @Override
          public void pass(FakeGroup read) {
            if (!elb.changing().isEmpty()) {
              read.put(STAYING, TargetHealthStateEnum.UNHEALTHY);
              read.put(OLD, shownForTheFirst);
            }
          }
        });
    updater.targets(STAYING.id()).leaving(OLD.id(), OTHER_OLD.id());

    assertThatThrownBy(() -> run.carryOut(updater.build()))
        .hasMessageContaining("LAST_HEALTHY_TARGET");

    assertThat(elb.changing()).singleElement().asString().contains(OLD.id());
  }

  @Test
  void update_stayingTargetFailsDuringTheQuestion_deregistersNothing() {
    group.put(OLD, TargetHealthStateEnum.HEALTHY);
    RunContext asking =
        RunContext.builder()
            .clock(new FakeClock())
            .confirming((step, change) -> {
              group.put(STAYING, TargetHealthStateEnum.UNHEALTHY);
              return true;
            })
            .build();

    assertThatThrownBy(
            () -> asking.carryOut(updater.targets(STAYING.id()).leaving(OLD.id()).build()))
        .hasMessageContaining("LAST_HEALTHY_TARGET");

    assertThat(elb.changing()).isEmpty();
  }
}
