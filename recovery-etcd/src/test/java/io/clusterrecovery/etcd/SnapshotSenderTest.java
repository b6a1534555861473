package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.shared.SnapshotSender;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotSenderTest {

  /** The member "a" of the cluster "c1" lists "a" and "b". A learner lists no members. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a voter of the cluster,          c1, b, VOTER,   a b, true",
    "a learner of the cluster,        c1, b, LEARNER, '',  true",
    "a member of another cluster,     c2, b, VOTER,   a b, false",
    "after --force-new-cluster,       c1, b, VOTER,   b,   false",
    "a voter that was removed,        c1, d, VOTER,   a d, false",
    "a learner of a forced cluster,   c1, d, LEARNER, '',  false"
  })
  void sharesClusterWith_table(
      String name, String cluster, String member, Role role, String listed, boolean shared) {
    SnapshotSender one = sender("c1", "a", Role.VOTER, "a b");
    SnapshotSender other = sender(cluster, member, role, listed);

    assertThat(one.sharesClusterWith(other)).isEqualTo(shared);
    assertThat(other.sharesClusterWith(one)).isEqualTo(shared);
  }

  private static SnapshotSender sender(String cluster, String member, Role role, String listed) {
    EtcdClient client = mock(EtcdClient.class);
    when(client.status())
        .thenReturn(new EndpointStatus(cluster, member, member, 1, 1, "3.7.4", role, 1));
    when(client.members())
        .thenReturn(
            List.of(listed.split(" ", -1)).stream()
                .map(id -> FakeEtcd.member(id, "master-" + id, Role.VOTER))
                .toList());
    List<URI> urls = List.of(URI.create("http://one.test:2379"));
    return SnapshotSender.at(new EtcdEndpoints(urls, url -> client).asCluster());
  }
}
