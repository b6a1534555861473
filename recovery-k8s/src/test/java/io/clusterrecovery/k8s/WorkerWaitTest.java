package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.csr.FakeApi;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The wait for the workers before the controllers start. */
class WorkerWaitTest {
  private static final Instant LAST_NIGHT = FakeClock.START.minus(Duration.ofHours(8));

  private final FakeClock clock = new FakeClock();
  @AutoClose private final FakeApi api = new FakeApi(clock);
  private final List<Change> asked = new ArrayList<>();
  private final RunContext run =
      RunContext.builder().clock(clock).confirming((step, change) -> asked.add(change)).build();

  @BeforeEach
  void addMasters() {
    api.put("/version", "{}");
    api.put(
        "/api/v1/nodes/marked",
        "{metadata: {name: marked, labels: {'node-role.kubernetes.io/master': ''}}}");
    renew("marked", FakeClock.START);
    renew("named", FakeClock.START);
    renew("lost", LAST_NIGHT);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 0", "2, 1", "3, 1", "5000, 40"})
  void awaitWorkers_fewAreDead_neitherWaitsNorAsks(int all, int dead) {
    addWorkers(all, dead);

    await(run);

    assertThat(clock.now()).isEqualTo(FakeClock.START);
    assertThat(asked).isEmpty();
    assertThat(run.remaining()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 1, the only worker", "3, 2, 2 of 3 workers", "5000, 5000, 5000 of 5000 workers"})
  void awaitWorkers_mostAreSilent_asksSoonAndBriefly(int all, int dead, String words) {
    addWorkers(all, dead);

    await(run);

    assertThat(clock.now()).isBefore(FakeClock.START.plusSeconds(33));
    assertThat(asked)
        .singleElement()
        .asString()
        .contains(words, "w0", "six minutes")
        .hasSizeLessThan(300);
    assertThat(run.remaining()).singleElement().asString().contains(words).hasSizeLessThan(400);
  }

  @Test
  void awaitWorkers_declined_throws() {
    addWorkers(2, 2);

    assertThatThrownBy(() ->
            await(RunContext.builder().clock(clock).confirming((step, change) -> false).build()))
        .hasMessageContaining("NOT_CONFIRMED");
  }

  @Test
  void awaitWorkers_deadBeforeTheOutageOrDeleted_doNotCount() {
    addWorkers(2, 2);
    api.objects.remove("/api/v1/nodes/w0");
    api.put(
        "/api/v1/nodes/w1",
        "{metadata: {name: w1}, status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '%s'}]}}"
            .formatted(LAST_NIGHT));

    await(run);

    assertThat(asked).isEmpty();
  }

  @Test
  void awaitWorkers_clockIsBehind_countsALeaseThatMovesAndClosesTheTask() {
    addWorkers(1, 1);
    await(run);
    api.fault =
        call -> {
          renew("w0", clock.now().minus(Duration.ofHours(1)));
          return null;
        };

    await(run);

    assertThat(asked).hasSize(1);
    assertThat(run.remaining()).isEmpty();
  }

  @Test
  void awaitWorkers_leasesAreForbidden_saysThatItCannotTell() {
    api.fault = call -> call.endsWith("/leases") ? 403 : null;

    await(run);

    assertThat(asked).singleElement().asString().contains("cannot tell", "403");
  }

  private void await(RunContext in) {
    ReleaseCheck.on(api.client(), "lost").awaitWorkers(FakeClock.START, Set.of("named"), in);
  }

  private void addWorkers(int all, int dead) {
    for (int i = 0; i < all; i++) {
      api.put("/api/v1/nodes/w" + i, "{metadata: {name: w%s}}".formatted(i));
      renew("w" + i, i < dead ? LAST_NIGHT : FakeClock.START);
    }
  }

  private void renew(String node, Instant at) {
    api.put(
        LeaderLock.NODE_LEASES + "/" + node,
        "{metadata: {name: %s}, spec: {renewTime: '%s'}}".formatted(node, at));
  }
}
