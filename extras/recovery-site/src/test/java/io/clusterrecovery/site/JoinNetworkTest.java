package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.JoinNetwork;
import io.clusterrecovery.testkit.FakeHost;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members are in 172.30.0.0/24, and the new host also has an address for its management. */
class JoinNetworkTest {
  @ParameterizedTest
  @CsvSource({
    "172.30.0.4, 172.30.0.4, ''",
    "10.0.0.4, 172.30.0.4, 'Give m4 with the address 172.30.0.4, and plan again.'",
    "10.0.0.4, '', ''",
    "203.0.113.4, 172.30.0.4, ''"
  })
  void check_hostCallsFromAnotherOfItsAddresses_namesThatOne(
      String given, String source, String next) {
    FakeHost host = FakeHost.named("m4");
    host.on("")
        .does(command ->
            new CommandResult(
                0,
                HostScripts.nameOf(command).equals("source-address.sh")
                    ? source
                    : "10.0.0.4 172.30.0.4",
                "",
                Duration.ZERO));

    assertThat(
            JoinNetwork.check(new Master("m4", given), host, "172.30.0.2")
                .map(Refusal::next)
                .orElse(""))
        .isEqualTo(next);
  }
}
