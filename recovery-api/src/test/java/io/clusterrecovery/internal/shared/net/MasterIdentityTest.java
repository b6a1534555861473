package io.clusterrecovery.internal.shared.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasterIdentityTest {
  @ParameterizedTest
  @CsvSource({
    "m1, https://10.9.9.9:2380, true",
    "'', https://10.0.0.11:2380, true",
    "'', https://10.1.0.11:2380, true",
    "'', https://[FD00:0::b]:2380, true",
    "'', https://M1.example.com.:2380, true",
    "'', https://10.0.0.110:2380, false",
    "successor, https://10.0.0.11:2380, false"
  })
  void hasMember_ofAMasterWithSeveralAddresses_knowsEachSpelling(
      String name, URI url, boolean has) {
    Master master = new Master("m1", "10.0.0.11").alsoAt("10.1.0.11", "fd00::b", "m1.example.com");

    assertThat(MasterIdentity.of(master).hasMember(name, List.of(url))).isEqualTo(has);
  }

  @ParameterizedTest
  @CsvSource({"m1, http://h:2, true", "other, http://h:1, true", "'', http://h:2, false"})
  void hasMember_membersShareAHost_goesByNameOrPort(String name, URI url, boolean has) {
    assertThat(
            MasterIdentity.ofMember("m1", URI.create("http://h:1")).hasMember(name, List.of(url)))
        .isEqualTo(has);
  }

  @ParameterizedTest
  @CsvSource({
    "https://k8s_master_1:2380, k8s_master_1, 2380",
    "https://[fd00::1]:2380, fd00::1, 2380",
    "http://me:word@proxy, proxy, -1",
    "file:/x, '', -1"
  })
  void hostOf_anyUrl_isItsBareHost(URI url, String host, int port) {
    assertThat(MasterIdentity.hostOf(url)).isEqualTo(host);
    assertThat(MasterIdentity.portOf(url)).isEqualTo(port);
  }

  @Test
  void hasNode_otherNameAtAFurtherAddress_isTheMasters() {
    MasterIdentity identity =
        MasterIdentity.of(new Master("m1", "10.0.0.11").alsoAt("fd00:0:0:0:0:0:0:11"));

    assertThat(identity.hasNode("m1.example.com", List.of("fd00::11"))).isTrue();
    assertThat(identity.hasNode("m2", List.of("fd00::12"))).isFalse();
  }
}
