package io.clusterrecovery.aws.internal.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.Testimony;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

class InstanceRulesTest {
  private static final Master HOST = new Master("master-1", "10.0.0.11");

  @ParameterizedTest
  @CsvSource({
    "TERMINATED,             GONE,    is terminated",
    "STOPPED,                OFF,     is stopped",
    "PENDING,                ON,      is starting",
    "RUNNING,                ON,      is running",
    "STOPPING,               UNKNOWN, is still shutting down",
    "SHUTTING_DOWN,          UNKNOWN, is still shutting down",
    "UNKNOWN_TO_SDK_VERSION, UNKNOWN, is in a state that this program does not know"
  })
  void ofState_eachState_saysWhatItProves(
      InstanceStateName state, Testimony.State expected, String detail) {
    Testimony said =
        InstanceRules.ofState(new InstanceSeen("i-1", "prod-1", "vpc-1", state, Set.of()));

    assertThat(said.state()).isEqualTo(expected);
    assertThat(said.source()).isEqualTo("EC2");
    assertThat(said.detail()).isEqualTo("instance i-1 (prod-1, vpc-1) " + detail);
  }

  @ParameterizedTest
  @CsvSource({
    // given instance, instances with the address as STATE@VPC, the survivor's VPCs (?: no survivor)
    "'',         STOPPED@a,           a,   OFF,     i-a (a) is stopped",
    "'',         STOPPED@a RUNNING@b, a,   OFF,     i-a (a) is stopped",
    "'',         RUNNING@a STOPPED@b, a,   ON,      i-a (a) is running",
    "'',         RUNNING@b,           a,   ON,      i-b (b) is running",
    "'',         RUNNING@a RUNNING@b, a b, ON,      i-a (a) and instance i-b (b) are running",
    "'',         RUNNING@a RUNNING@b, ?,   ON,      are running",
    "'',         RUNNING@a,           '',  ON,      i-a (a) is running",
    "'',         STOPPED@a,           '',  UNKNOWN, no running instance of the survivor",
    "'',         STOPPED@a,           ?,   UNKNOWN, the survivor's VPC is not known",
    "'',         STOPPED@b,           a,   UNKNOWN, 'i-b (b), but the survivor runs in a'",
    "'',         STOPPED@a STOPPED@b, a b, UNKNOWN, run in several VPCs",
    "'',         STOPPED@a STOPPED@b, ?,   UNKNOWN, i-a (a) and instance i-b (b)",
    "'',         '',                  a,   UNKNOWN, no instance has the address 10.0.0.11",
    "stopped,    RUNNING@b,           ?,   OFF,     i-1 (a) is stopped",
    "elsewhere,  '',                  a,   UNKNOWN, has other addresses than master-1",
    "elsewhere,  '',                  ?,   UNKNOWN, [10.0.0.12]",
    "elsewhere,  RUNNING@a,           a,   ON,      i-a (a) is running",
    "forgotten,  '',                  a,   UNKNOWN, there is no instance i-1",
    "forgotten,  RUNNING@a,           a,   ON,      i-a (a) is running",
    "=Master-1,  RUNNING@a,           a,   GONE,    i-1 (Master-1) is terminated",
    "=worker-7,  RUNNING@a,           a,   ON,      i-a (a) is running",
    "=worker-7,  RUNNING@a,           ?,   ON,      i-a (a) is running",
    "=worker-7,  STOPPED@a,           a,   OFF,     i-a (a) is stopped",
    "=worker-7,  '',                  '',  UNKNOWN, its tag Name is not master-1",
    "=worker-7,  '',                  ?,   UNKNOWN, its tag Name is not master-1",
    "=prod-m1,   RUNNING@b,           a,   GONE,    i-1 (prod-m1) is terminated",
    "=,          '',                  ?,   GONE,    i-1 is terminated",
    "=,          '',                  '',  UNKNOWN, Check the region"
  })
  void testimony_eachShape_isOffOnlyWithProof(
      String given, String found, String vpcs, Testimony.State expected, String detail) {
    InstanceRules rules =
        new InstanceRules(HOST, Optional.of("i-1").filter(id -> !given.isEmpty()), given(given));
    List<InstanceSeen> atAddress = words(found).stream().map(InstanceRulesTest::found).toList();
    Optional<Set<String>> survivor =
        vpcs.equals("?") ? Optional.empty() : Optional.of(Set.copyOf(words(vpcs)));

    Testimony said = rules.byId().orElseGet(() -> rules.byAddress(atAddress, survivor));

    assertThat(said.state()).isEqualTo(expected);
    assertThat(said.detail()).contains(detail);
  }

  @Test
  void byId_addressInAnotherSpelling_isThisHost() {
    Master host = new Master("master-1", "FD00:0:0::11");

    assertThat(new InstanceRules(host, Optional.of("i-1"), stopped("fd00::11")).byId())
        .hasValueSatisfying(said -> assertThat(said.isOff()).isTrue());
  }

  /** {@code =NAME} is a terminated instance with that tag. */
  private static Optional<InstanceSeen> given(String kind) {
    return switch (kind) {
      case "", "forgotten" -> Optional.empty();
      case "stopped" -> stopped(HOST.address());
      case "elsewhere" -> stopped("10.0.0.12");
      default ->
          Optional.of(
              new InstanceSeen(
                  "i-1", kind.substring(1), "", InstanceStateName.TERMINATED, Set.of()));
    };
  }

  private static Optional<InstanceSeen> stopped(String address) {
    return Optional.of(
        new InstanceSeen("i-1", "", "a", InstanceStateName.STOPPED, Set.of(address)));
  }

  private static InstanceSeen found(String word) {
    String[] parts = word.split("@", 2);
    return new InstanceSeen(
        "i-" + parts[1], "", parts[1], InstanceStateName.valueOf(parts[0]), Set.of(HOST.address()));
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
  }
}
