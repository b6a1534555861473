package io.clusterrecovery.etcd.internal.platform.openshift4;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.HostState;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.platform.staticpod.KubeletState;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodRulesTest {
  private static final String NEWEST =
      "newest=/etc/kubernetes/static-pod-resources/etcd-pod-7/etcd-pod.yaml";

  /** The columns are etcd's containers, what the two scripts print, and the outcome. */
  @ParameterizedTest
  @CsvSource({
    "etcdctl etcd, newest=x, active, STARTED, ''",
    "etcdctl etcd, newest=x aside=yes, active, STARTED, ''",
    "etcdctl etcd, newest=x, inactive, STOPPED, ''",
    "etcdctl etcd, newest=x process=7, inactive, STOPPED, ''",
    "etcdctl, newest=x, active, STARTED, NO_ACCESS",
    "etcd, newest=x, active, STARTED, LEFTOVER",
    "etcd, newest=x aside=yes, active, FENCED, ''",
    "'', newest=x aside=yes, active, FENCED, ''",
    "'', newest=x, active, STOPPED, LEFTOVER",
    "'', '', failed, NOT_INSTALLED, ''"
  })
  void state_byManifestAndKubelet_givesSupervisionAndCause(
      String containers, String seen, String kubelet, Supervision supervision, String cause) {
    ServiceState state = state(containers, seen.replace(' ', '\n'), kubelet, Instant.MAX);

    assertThat(state.supervision()).isEqualTo(supervision);
    assertThat(state.causes().stream().map(one -> one.kind().name()).collect(Collectors.joining()))
        .isEqualTo(cause);
  }

  @Test
  void state_expiredCertificateOfTheKubelet_waitsForTheApi() {
    ServiceState state = state("etcdctl etcd", NEWEST, "active", Instant.EPOCH);

    assertThat(state.causes())
        .singleElement()
        .matches(cause -> new OpenShift4Operator().needsApi(cause, state))
        .matches(cause -> !new OpenShift4Operator().needsApi(cause, ServiceState.UNKNOWN));
  }

  @Test
  void settings_ofAnEnvironmentWithIpv6_nameTheOwnMemberAndAllMasters() {
    String text =
        """
        export ETCDCTL_CERT="/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-m-1.a.crt"
        export NODE_m_1_ETCD_NAME="m-1"
        export NODE_m_1_ETCD_URL_HOST="[fd00::1]"
        export NODE_m_1_a_ETCD_NAME="m-1.a"
        export NODE_m_1_a_ETCD_URL_HOST="[fd00::2]"
        export NODE_m_1_a_IP="[fd00::2]"
        """;

    assertThat(EtcdEnvironment.parse(text).settings())
        .containsEntry("name", "m-1.a")
        .containsEntry("advertise-client-urls", "https://[fd00::2]:2379")
        .containsEntry("initial-cluster", "m-1=https://[fd00::1]:2380,m-1.a=https://[fd00::2]:2380")
        .containsEntry(
            "cert-file",
            "/etc/kubernetes/static-pod-resources/etcd-certs/secrets/etcd-all-certs/etcd-serving-m-1.a.crt");
    assertThat(EtcdEnvironment.parse("").settings()).isEmpty();
  }

  @Test
  void quota_withoutManifestAndProcess_isThatOfTheEnvironmentFile() {
    RecordingHost host =
        new RecordingHost("m0")
            .holds(
                "/etc/kubernetes/static-pod-resources/etcd-certs/configmaps/etcd-scripts/etcd.env",
                "export ETCD_QUOTA_BACKEND_BYTES=\"8589934592\"\n");

    assertThat(new OpenShift4Service().storedQuota(host))
        .contains(new DatabaseQuota(8L << 30, true));
  }

  private static ServiceState state(String containers, String seen, String kubelet, Instant until) {
    Optional<OpenShift4Pod> pod =
        Optional.of(containers)
            .filter(names -> !names.isEmpty())
            .map(names -> new OpenShift4Pod(List.of(names.split(" ", -1)), Set.of()));
    HostState.CertificateSpan span =
        new HostState.CertificateSpan("kubelet.pem", "CN=m0", Instant.MIN, until);
    return new PodRules(
            new HostAnswers(seen),
            new HostAnswers(seen).all("process").stream().map(Long::valueOf).findFirst(),
            pod,
            new KubeletState("m0", new HostAnswers("kubelet=" + kubelet)),
            new CertificateDates(Instant.ofEpochSecond(1), List.of(span)))
        .state(false);
  }
}
