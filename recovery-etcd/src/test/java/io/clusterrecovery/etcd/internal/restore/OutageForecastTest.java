package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ToolOfRunningEtcd;
import org.junit.jupiter.api.Test;

class OutageForecastTest {
  private final Plan.Builder today =
      Plan.of("restore", "a").refuse(Code.QUORUM_IS_THERE, "It works.", "Do not restore.");

  @Test
  void inOutage_refusalsOfGateAndHost_keepsThatOfTheHost() {
    today.refuse(Code.DISK_FULL, "It is full.", "Free it.");

    assertThat(OutageForecast.inOutage(today.build(), "a"))
        .extracting(Refusal::code)
        .containsExactly(Code.DISK_FULL);
  }

  @Test
  void inOutage_toolComesFromTheRunningEtcd_isRefused() {
    today.add(new ToolOfRunningEtcd());

    assertThat(OutageForecast.inOutage(today.build(), "a"))
        .extracting(Refusal::code)
        .containsExactly(Code.TOOL_MISSING);
  }
}
