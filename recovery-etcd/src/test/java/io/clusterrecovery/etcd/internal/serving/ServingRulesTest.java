package io.clusterrecovery.etcd.internal.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServingRulesTest {
  private static final String SPACE = "NOSPACE of a1";
  private static final String CORRUPT = "CORRUPT of a1";

  @ParameterizedTest
  @CsvSource({
    "'', false, 0",
    "NOSPACE of a1, false, 1",
    "NOSPACE of a1, true, 0",
    "CORRUPT of a1, false, 1",
    "CORRUPT of a1, true, 1",
  })
  void alarms_byWhatIsActiveAndDisarmed(String alarm, boolean disarming, int refusals) {
    List<String> alarms = alarm.isEmpty() ? List.of() : List.of(alarm);

    assertThat(rules(0, alarms, null).alarms(disarming)).hasSize(refusals);
  }

  @Test
  void alarms_both_areTwoRefusalsWithAWayOnEach() {
    assertThat(rules(0, List.of(SPACE, CORRUPT), null).alarms(false))
        .extracting(Refusal::next)
        .satisfiesExactly(
            next -> assertThat(next).contains("disarmNoSpaceAlarm()"),
            next -> assertThat(next).contains("snapshot from before the alarm"));
  }

  /** In MiB. A database in which etcd has raised the alarm is a little smaller than the quota. */
  @ParameterizedTest
  @CsvSource({
    "1500, 2048, false",
    "2047, 2048, true",
    "2048, 2048, true",
    "3000, 2048, true",
    "3000, 8192, false"
  })
  void full_byDatabaseAndQuota(long database, long quota, boolean refused) {
    Optional<Refusal> refusal =
        rules(database << 20, List.of(), null).full(new DatabaseQuota(quota << 20, true), "host");

    assertThat(refusal.isPresent()).isEqualTo(refused);
    refusal.ifPresent(r -> assertThat(r.code()).isEqualTo(Code.DATABASE_FULL));
  }

  @Test
  void full_withoutLimit_isNever() {
    DatabaseQuota unlimited = DatabaseQuota.ofFlag(Optional.of("-1")).orElseThrow();

    assertThat(rules(1L << 40, List.of(), null).full(unlimited, "host")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({", kube-apiserver, false", "root, root, false", "root, '', true", "root, x, true"})
  void client_byTheUsersOfEtcd(@Nullable String user, String client, boolean refused) {
    Optional<Refusal> refusal = rules(0, List.of(), user).client(client);

    assertThat(refusal.isPresent()).isEqualTo(refused);
    refusal.ifPresent(r -> assertThat(r.code()).isEqualTo(Code.ETCD_ACCESS_DENIED));
  }

  @ParameterizedTest
  @CsvSource({
    "3.7.4, true, 0, 0",
    "3.10.0, true, 0, 0",
    "3.4.23, true, 1, 0",
    "3.6.16, false, 1, 0",
    "3.5.35, false, 0, 1"
  })
  void judgeProgram_dataOf37_refusesWhereEtcdEnds(
      String program, boolean ownLog, int refusals, int warnings) {
    Plan.Builder plan = Plan.of("restore", "a");

    rules(0, List.of(), null).judgeProgram(program, ownLog, "a", plan);

    assertThat(plan.build().refusals()).hasSize(refusals);
    assertThat(plan.build().warnings()).hasSize(warnings);
  }

  private static ServingRules rules(long size, List<String> alarms, @Nullable String user) {
    return new ServingRules(
        "The snapshot",
        new ServingState(
            size, alarms, Optional.ofNullable(user).map(Set::of), Optional.of("3.7.0")));
  }
}
