package io.clusterrecovery.drill.faults;

import static io.clusterrecovery.drill.faults.SampleMaster.CATALOG;
import static io.clusterrecovery.drill.faults.SampleMaster.fault;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.faults.SingleFault.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultCatalogTest {
  @Test
  void derive_sample_hasEachKindAndEachFaultChangesSomething() {
    assertThat(CATALOG).extracting(SingleFault::kind).contains(Kind.values());
    assertThat(CATALOG)
        .flatExtracting(SingleFault::changes)
        .noneMatch(change -> change.text().equals(SampleMaster.FILES.get(change.target())));
  }

  @Test
  void derive_namedFiles_areFollowedThroughOtherFiles() {
    assertThat(subjects(Kind.FILE_REMOVED))
        .containsExactly(
            "/etc/etcd.env",
            "/etc/kubelet.conf",
            "/etc/pki/ca.crt",
            "/etc/pki/etcd.crt",
            "/etc/pki/etcd.key");
    assertThat(subjects(Kind.CERTIFICATE_SWAPPED))
        .containsExactly(
            "/etc/pki/ca.crt",
            "/etc/pki/etcd.crt",
            "/etc/pki/etcd.crt+key",
            "kubelet.conf:certificate-authority-data");
  }

  @Test
  void derive_sharedFile_isOneFaultOfAllItsUsers() {
    assertThat(fault("file-emptied:/etc/pki/ca.crt").components())
        .containsExactly(Component.ETCD, Component.API_SERVER);
  }

  @Test
  void derive_commentsRangesAndOtherPorts_areLeftAlone() {
    assertThat(CATALOG)
        .extracting(SingleFault::id)
        .noneMatch(id -> id.matches(".*(commented|unused).*"));
    assertThat(subjects(Kind.PORT_BLOCKED)).containsExactly("6443");
    assertThat(subjects(Kind.ADDRESS_WRONG))
        .containsExactly(
            "kube-apiserver.yaml:--etcd-servers",
            "kubelet.conf:server",
            "kubelet.service:--node-ip");
  }

  @ParameterizedTest
  @CsvSource({
    "flag-unknown, --secure-port, -port=, -portx=",
    "port-wrong, --secure-port, 6443, 6463",
    "port-wrong, --etcd-servers, 2379, 2399",
    "address-wrong, --etcd-servers, 127.0.0.1, 10.0.0.249",
    "image-unusable, image, :v1, :v19"
  })
  void derive_setting_changesNothingElse(String kind, String name, String from, String to) {
    assertThat(fault(kind + ":kube-apiserver.yaml:" + name).changes())
        .extracting(SingleFault.Change::text)
        .containsExactly(SampleMaster.MANIFEST.replace(from, to));
  }

  @Test
  void order_seed_decidesAndSpreads() {
    List<String> order = FaultChoice.drawn(5, 1, List.of()).order(CATALOG);
    assertThat(order)
        .hasSameSizeAs(CATALOG)
        .doesNotHaveDuplicates()
        .isEqualTo(FaultChoice.drawn(9, 1, List.of()).order(CATALOG))
        .isNotEqualTo(FaultChoice.drawn(5, 2, List.of()).order(CATALOG));
    assertThat(order.subList(0, 3)).extracting(id -> fault(id).lowest()).doesNotHaveDuplicates();
    assertThat(order.subList(0, 6)).extracting(id -> fault(id).kind()).doesNotHaveDuplicates();
  }

  private static List<String> subjects(Kind kind) {
    return CATALOG.stream()
        .filter(fault -> fault.kind() == kind)
        .map(SingleFault::subject)
        .toList();
  }
}
