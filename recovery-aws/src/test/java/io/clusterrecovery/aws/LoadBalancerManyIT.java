package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.AwsCall;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetTypeEnum;

/** Twenty target groups in one go, within what AWS lets an account call. */
// Takes about 30 s: each case starts a simulated AWS.
@Tag("long")
class LoadBalancerManyIT extends SimulatedBalancers {
  private static final int GROUPS = 20;
  private static final String LATER = "127.0.0.6";

  @Override
  void configure(AwsSimulatorBuilder simulator) throws IOException {
    for (String master : List.of(SURVIVOR, NEW, LATER)) {
      masters.serve(master, PORT);
    }
    simulator.healthInterval(Duration.ofSeconds(5)).drainDelay(Duration.ofSeconds(10));
  }

  @Test
  void update_twentyGroups_isDoneInFewCallsWithinTheLimits() {
    List<String> groups =
        IntStream.range(0, GROUPS)
            .mapToObj(i -> setup.group("group-" + i, TargetTypeEnum.IP, 7000 + i, PORT))
            .toList();

    run().carryOut(updater(groups, SURVIVOR, NEW).build());
    int before = aws.calls().size();
    run().carryOut(updater(groups, SURVIVOR, LATER).leaving(NEW).build());

    List<AwsCall> calls = aws.calls().subList(before, aws.calls().size());
    // One call for all named groups, and one for the other groups of their load balancer.
    assertThat(count(calls, c -> c.call().equals("DescribeTargetGroups"))).isEqualTo(2);
    assertThat(count(calls, c -> c.changing() && c.answer() == 200)).isEqualTo(2 * GROUPS);
    assertThat(count(calls, c -> c.call().startsWith("Describe") && c.answer() != 200)).isZero();
    assertThat(groups)
        .allSatisfy(group ->
            assertThat(setup.targets(group))
                .containsExactly(SURVIVOR + ":" + PORT, LATER + ":" + PORT));
  }

  private LoadBalancerUpdaterBuilder updater(List<String> groups, String... targets) {
    LoadBalancerUpdaterBuilder builder = LoadBalancerUpdater.on(elb).targets(targets);
    groups.forEach(builder::targetGroup);
    return builder;
  }

  private static long count(List<AwsCall> calls, Predicate<AwsCall> which) {
    return calls.stream().filter(which).count();
  }
}
