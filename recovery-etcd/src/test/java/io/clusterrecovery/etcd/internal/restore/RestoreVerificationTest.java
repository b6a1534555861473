package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreVerificationTest {
  private static final URI PEER = URI.create("https://10.0.0.1:2380");

  @ParameterizedTest
  @CsvSource({
    "https://10.0.0.1:2380, VOTER, true",
    "https://192.168.0.1:2380 https://10.0.0.1:2380, VOTER, true",
    "https://10.0.0.2:2380, VOTER, false",
    "https://10.0.0.1:2380, LEARNER, false"
  })
  void isAlone_oneMember_byItsVoteAndAnyOfItsPeerUrls(String urls, Role role, boolean alone) {
    List<URI> peerUrls = Stream.of(urls.split(" ", -1)).map(URI::create).toList();
    EtcdMember member = new EtcdMember("a1", "a", peerUrls, List.of(), role);

    assertThat(RestoreVerification.isAlone(List.of(member), PEER)).isEqualTo(alone);
    assertThat(RestoreVerification.isAlone(List.of(member, member), PEER)).isFalse();
  }

  @Test
  void whatToDoAbout_memberThatAnotherOperatorAdded_isToRemoveIt() {
    EtcdMember restored = new EtcdMember("a1", "a", List.of(PEER), List.of(), Role.VOTER);
    URI other = URI.create("https://10.0.0.9:2380");
    EtcdMember added = new EtcdMember("f9", "", List.of(other), List.of(), Role.LEARNER);

    assertThat(RestoreVerification.whatToDoAbout(List.of(restored, added), PEER))
        .contains("'etcdctl member remove f9', then run the step again");
  }

  /** The restored data is of cluster c1, and has revision 50. */
  @ParameterizedTest
  @CsvSource({
    "c1, 50, c1, ''",
    "c1, 51, UNKNOWN, ''",
    "c2, 50, c1, 'its cluster id is c2, and that of /data is c1'",
    "c1, 49, c1, 'its revision is 49, and that of the restored data is 50'",
    "c1, 49, UNKNOWN, 'its revision is 49, and that of the restored data is 50'",
    "c1, 50, NONE, 'etcd answers, but /data has no readable log'"
  })
  void otherData_byClusterIdAndRevision(String cluster, long revision, String onDisk, String told) {
    EndpointStatus running =
        new EndpointStatus(cluster, "a1", "a1", 3, revision, "3.7.4", Role.VOTER, 0);
    Optional<HostData> data =
        switch (onDisk) {
          case "UNKNOWN" -> Optional.empty();
          case "NONE" -> Optional.of(new HostData.None());
          default -> Optional.of(new HostData.Of(new WalHead("a1", onDisk)));
        };
    RestoreVerification.Expected expected =
        new RestoreVerification.Expected(data.map(known -> "/data"), 50);

    assertThat(RestoreVerification.otherData(running, data, expected).orElse("")).isEqualTo(told);
  }
}
