package io.clusterrecovery.site.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.testkit.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedLoginTest {
  private static final String ADDRESS = "192.0.2.7";

  /** A host is given by its addresses, or by the code with which its login fails. */
  @ParameterizedTest
  @CsvSource({
    "10.0.0.7 192.0.2.7, HOST_UNREACHABLE,   name,    ",
    "10.0.0.7,           192.0.2.7,          address, ",
    "10.0.0.7,           HOST_UNREACHABLE,   ,        SILENT",
    "HOST_UNREACHABLE,   192.0.2.7,          address, ",
    "HOST_KEY_CHANGED,   192.0.2.7,          address, ",
    "HOST_UNREACHABLE,   HOST_UNREACHABLE,   ,        SILENT",
    "HOST_UNREACHABLE,   HOST_ACCESS_DENIED, ,        ANSWERED",
    "HOST_ACCESS_DENIED, HOST_UNREACHABLE,   ,        ANSWERED",
    "HOST_KEY_CHANGED,   HOST_UNREACHABLE,   ,        NOT_ASKED"
  })
  void run_takesOnlyAHostWithTheAddress(
      String ofName, String ofAddress, @Nullable String used, @Nullable Reach reach) {
    FakeHost byName = host(ofName);
    NamedLogin login = new NamedLogin(ADDRESS, "m", byName, ADDRESS, host(ofAddress));

    assertThat(HostLogin.attempt(login).map(FailedObservation::reach))
        .isEqualTo(Optional.ofNullable(reach));

    assertThat(login.usesAddress()).isEqualTo("address".equals(used));
    assertThat(byName.commands()).hasSize("name".equals(used) ? 2 : 1);
  }

  @Test
  void run_nameOfAnotherHost_saysSo() {
    NamedLogin login =
        new NamedLogin(ADDRESS, "m", host("10.0.0.7"), ADDRESS, host("HOST_UNREACHABLE"));

    assertThat(HostLogin.attempt(login).orElseThrow().why().found())
        .contains("'ssh m' leads to a host that lacks the address 192.0.2.7");
  }

  @ParameterizedTest
  @CsvSource({
    "Host local*;User ops,                localhost, 127.0.0.1, localhost, ",
    "Host local*;User ops,                localhost, 192.0.2.7, 192.0.2.7, localhost",
    "Host m;HostName 192.0.2.7,           m,         192.0.2.7, m,         ",
    "Host m;HostName 10.0.0.7,            m,         192.0.2.7, 192.0.2.7, m",
    "Host *.invalid;ProxyJump gate,       m.invalid, 192.0.2.7, 192.0.2.7, m.invalid",
    "Host *.invalid;User ops,             m.invalid, 192.0.2.7, 192.0.2.7, ",
    "Host *;User ops,                     localhost, 192.0.2.7, 192.0.2.7, ",
    "Host local*;User ops;Host 192.*;Port 23, localhost, 192.0.2.7, 192.0.2.7, "
  })
  void route_nameThatMayLeadElsewhere_needsAProof(
      String config,
      String name,
      String address,
      String target,
      @Nullable String tried,
      @TempDir Path folder)
      throws IOException {
    Path file = Files.writeString(folder.resolve("config"), config.replace(';', '\n'));
    HostAccess access = HostAccess.of(Optional.of(file), Optional.empty(), Set.of(), any -> null);

    assertThat(access.route(name, address))
        .isEqualTo(new SshRoute(target, Optional.ofNullable(tried)));
  }

  private static FakeHost host(String state) {
    FakeHost host = FakeHost.named("host");
    if (state.startsWith("HOST")) {
      host.on("")
          .does(any -> {
            throw Refusals.refused(Code.valueOf(state), "It fails.", "Mend it.");
          });
    } else {
      host.on("").prints(state);
    }
    return host;
  }
}
