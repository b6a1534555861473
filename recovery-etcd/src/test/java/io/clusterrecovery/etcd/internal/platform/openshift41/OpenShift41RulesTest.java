package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Seen.good;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class OpenShift41RulesTest {
  private static final URI PEER = URI.create("https://etcd-0.lab.test:2380");

  private static List<Refusal> refusals(OpenShift41Facts facts) {
    return OpenShift41Rules.refusals("m0", facts, "etcd-member-master-0", PEER, 1 << 20);
  }

  @ParameterizedTest
  @MethodSource
  void refusals_whatTheScriptDoesNotLookAt_nameIt(OpenShift41Seen seen, Code code, String found) {
    assertThat(refusals(seen.facts()))
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.code()).isEqualTo(code);
          assertThat(refusal.found()).contains(found);
        });
  }

  static Stream<Arguments> refusals_whatTheScriptDoesNotLookAt_nameIt() {
    return Stream.of(
        Arguments.of(good().without("script"), Code.TOOL_MISSING, "etcd-snapshot-restore.sh"),
        Arguments.of(good().with("missing=dig"), Code.TOOL_MISSING, "dig"),
        Arguments.of(good().without("crictl"), Code.TOOL_MISSING, "crictl"),
        Arguments.of(
            good().with("running=etcd-member-recover.sh"), Code.STILL_RUNNING, "recover.sh"),
        Arguments.of(
            good().without("manifest=etcd"), Code.ETCD_CONFIG_UNSUPPORTED, "etcd-member.yaml"),
        Arguments.of(good().without("home=yes"), Code.ETCD_CONFIG_UNSUPPORTED, "/home/core"),
        Arguments.of(good().without("resolved"), Code.NAME_RESOLUTION, "nothing"),
        Arguments.of(
            good().without("resolved").with("resolved=10.0.1.99"),
            Code.NAME_RESOLUTION,
            "10.0.1.99"),
        Arguments.of(
            good().without("resolved").with("resolved=10.0.1.10 10.0.1.99"),
            Code.NAME_RESOLUTION,
            "10.0.1.10, 10.0.1.99"),
        Arguments.of(
            good().without("addresses").with("addresses=10.0.1.77"),
            Code.NAME_RESOLUTION,
            "has the address 10.0.1.10 in /run/etcd/environment"),
        Arguments.of(good().without("dns").without("ip="), Code.NAME_RESOLUTION, "SRV"),
        Arguments.of(
            good().without("name=").with("name=etcd-member-other"),
            Code.MEMBER_MISMATCH,
            "etcd-member-other"),
        Arguments.of(
            good().without("name=").with("podname=etcd-member-other"),
            Code.MEMBER_MISMATCH,
            "etcd-member-other"),
        Arguments.of(
            good().without("name=").without("dns=").with("dns=etcd-1.lab.test"),
            Code.MEMBER_MISMATCH,
            "https://etcd-1.lab.test:2380"),
        Arguments.of(
            good().without("dns=").with("dns=etcd-1.lab.test"),
            Code.MEMBER_MISMATCH,
            "https://etcd-1.lab.test:2380"),
        Arguments.of(
            good().without("homeroom").with("homeroom=2 1000"), Code.DISK_FULL, "/home/core"),
        Arguments.of(
            good().without("dataroom").with("dataroom=3 1000"), Code.DISK_FULL, "/var/lib/etcd"));
  }

  @Test
  void refusals_onlyCopyOfTheManifestLeftByAHalfRun_areNone() {
    OpenShift41Facts half =
        good().without("manifest=").without("name=").with("leftover=etcd-member.yaml 11").facts();
    assertThat(refusals(half)).isEmpty();
  }

  @Test
  void refusals_severalThings_areAllTold() {
    assertThat(refusals(good().with("missing=dig").without("home=yes").without("resolved").facts()))
        .extracting(Refusal::code)
        .containsExactly(Code.TOOL_MISSING, Code.ETCD_CONFIG_UNSUPPORTED, Code.NAME_RESOLUTION);
  }
}
