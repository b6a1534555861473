package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.HostState;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.LiveAnswer;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.StoredPeerUrls;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.testkit.FakeHost;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostCausesTest {
  @ParameterizedTest
  @CsvSource({
    "free=65535, has 63 MiB free",
    "no_inodes=yes, has no free inodes",
    "read_only=yes, is read-only"
  })
  void disk_thatTakesNoNewLog_isACause(String printed, String evidence) {
    assertThat(on(printed).disk().orElseThrow().evidence()).contains(evidence);
  }

  @ParameterizedTest
  @ValueSource(strings = {"free=65536", "free=", "free=-"})
  void disk_withRoomOrUnknown_isNone(String printed) {
    assertThat(on(printed).disk()).isEmpty();
  }

  /** Times are days. The certificate is valid from day 10 to day 20. */
  @ParameterizedTest
  @CsvSource({
    "apiserver.crt, 15, 15, , ",
    "apiserver.crt, 21, 21, CERTIFICATE_EXPIRED, Renew.",
    "apiserver.crt, 9, 9, CERTIFICATE_EXPIRED, Renew.",
    "ca.crt, 9, 9, CERTIFICATE_EXPIRED, wait until 1970-01-11",
    "ca.crt, 21, 21, CERTIFICATE_EXPIRED, Manual Rotation",
    "apiserver.crt, 9, 15, CLOCK_SKEW, Renew nothing",
    "apiserver.crt, 21, 15, CLOCK_SKEW, Renew nothing",
    "apiserver.crt, 21, 30, CERTIFICATE_EXPIRED, Renew."
  })
  void certificates_notValidByTheHostsClock_blameTheClockOnlyIfOursDisagrees(
      String file, int there, int here, Cause.Kind kind, String cure) {
    CertificateDates dates =
        new CertificateDates(
            day(there), List.of(new HostState.CertificateSpan(file, "CN=x", day(10), day(20))));

    Optional<Cause> found = HostCauses.certificates("a", dates, "Renew.", day(here));

    assertThat(found.map(Cause::kind)).isEqualTo(Optional.ofNullable(kind));
    found.ifPresent(cause -> assertThat(cause.cure()).contains(cure));
  }

  private static Instant day(int number) {
    return Instant.EPOCH.plus(Duration.ofDays(number));
  }

  @Test
  void takenPort_etcdItself_doesNotCount() {
    assertThat(on("listener=2379 7 etcd").takenPort()).isEmpty();
    assertThat(
            on("listener=2379 7 etcd\nlistener=2380 8 nginx").takenPort().orElseThrow().commands())
        .containsExactly(new HostCommand("a", List.of("kill", "8")));
  }

  @Test
  void slowDisk_fewerThanFiveWritesInFiveMinutes_isNone() {
    EtcdLog log =
        EtcdLog.parse(
            IntStream.range(0, 5)
                .mapToObj(i -> (1000 + 10 * i) + ".0 a etcd[7]: {\"msg\":\"slow fdatasync\"}")
                .toList());
    ServiceState service =
        new ServiceState(
            ServiceState.Supervision.STARTED, "", 0, log, ServiceState.Controls.NONE, List.of());

    assertThat(
            new HostCauses("a", new HostAnswers("now=1299"), service).slowDisk().map(Cause::kind))
        .hasValue(Cause.Kind.SLOW_DISK);
    assertThat(new HostCauses("a", new HostAnswers("now=1301"), service).slowDisk()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # stored, advertised, listened on, has left, wrong
          http://localhost:2380, https://10.0.0.1:2380, https://0.0.0.0:2380, false, true
          https://10.0.0.2:2380, https://10.0.0.1:2380, https://10.0.0.1:2380, false, true
          http://10.0.0.1:2380, https://10.0.0.1:2380, https://10.0.0.1:2380, false, true
          https://10.0.0.1:2380, https://10.0.0.9:2380, https://10.0.0.1:2380, false, false
          https://a.test:2380, https://10.0.0.1:2380, https://10.0.0.1:2380, false, false
          http://localhost:2380, http://127.0.0.1:2380, http://127.0.0.1:2380, false, false
          https://a.test:2380, https://10.0.0.1:2380, https://10.0.0.1:2380, true, true
          https://a.test:2380, https://a.test:2380, https://10.0.0.1:2380, true, false
          http://localhost:2380, '', '', false, false
          """)
  void wrongPeerUrl_differsFromTheSettings_countsIfTheMemberCannotBeThere(
      URI stored, String advertised, String listened, boolean hasLeft, boolean wrong) {
    LiveAnswer live =
        new LiveAnswer(
            new EtcdClient.EndpointStatus("c", "1", "1", 9, 9, "3.6.0", EtcdMember.Role.VOTER, 1),
            List.of(new EtcdMember("1", "a", List.of(stored), List.of(), EtcdMember.Role.VOTER)),
            Optional.empty(),
            List.of(),
            false,
            List.of(),
            true,
            Optional.empty());

    LocalClient settings =
        new LocalClient(
            Map.of("initial-advertise-peer-urls", advertised, "listen-peer-urls", listened));
    FakeHost host = FakeHost.named("a");
    host.on("")
        .prints(
            "addresses 10.0.0.1\nname 10.0.0.1 10.0.0.1\nname a.test %s\n"
                .formatted(hasLeft ? "10.0.0.2" : "10.0.0.1"));

    assertThat(
            on("")
                .wrongPeerUrl(
                    live, settings, entry -> StoredPeerUrls.areWrong(host, entry, settings))
                .map(cause -> String.join(" ", cause.commands().get(0).words())))
        .isEqualTo(
            wrong
                ? Optional.of("env ETCDCTL_API=3 etcdctl member update 1 --peer-urls=" + advertised)
                : Optional.empty());
  }

  private static HostCauses on(String printed) {
    return new HostCauses("a", new HostAnswers("mount=/\n" + printed), ServiceState.UNKNOWN);
  }
}
