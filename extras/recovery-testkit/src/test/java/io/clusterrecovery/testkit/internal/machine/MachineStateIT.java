package io.clusterrecovery.testkit.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MachineStateIT {
  @Test
  void look_anyMachine_seesEnoughToNoticeAChange() {
    MachineState state = MachineState.look();

    assertThat(state.facts().get("etc")).contains("/etc/passwd", "/etc/hosts");
    assertThat(state.facts().get("settings")).contains("vm.overcommit_memory", "kernel.panic");
    assertThat(state.facts().get("links"))
        .contains("lo")
        .doesNotContainPattern("\\blab[0-9a-f]{8}");
    assertThat(state.facts().get("host name")).isNotEmpty();
  }
}
