package io.clusterrecovery.etcd.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.serving.ServingState;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataTrialTest {
  private static final String ZAP = "{\"msg\":\"published local member\",\"cluster-id\":\"%s\"}";
  private static final String PLAIN = "I | etcdserver: published {Name:m0} to cluster %s";

  private final DataTrial trial =
      new DataTrial(
          new RestoreMethod.OldCluster("c1", List.of("a", "b")),
          FakeEtcd.peer("m0"),
          50,
          Optional.empty());

  @ParameterizedTest
  @CsvSource({
    "c1,  m0,    a b, 50, ''",
    "c12, m0,    a b, 50, cluster id c1",
    "c1,  m0 m1, a b, 50, one member",
    "c1,  m1,    a b, 50, one member",
    "c1,  m0,    a,   50, [b] as removed",
    "c1,  m0,    a b, 49, revision is 49"
  })
  void findFault_table(String id, String members, String removed, long revision, String fault) {
    StoredMembers stored =
        new StoredMembers(
            Stream.of(members.split(" ", -1))
                .map(name -> FakeEtcd.member("f" + name.substring(1), name, EtcdMember.Role.VOTER))
                .toList(),
            Set.of(removed.split(" ", -1)),
            Optional.empty(),
            Optional.empty(),
            "");
    HostDatabase left =
        new HostDatabase(
            stored, Optional.empty(), Optional.empty(), revision, 9, 0, 0, ServingState.NEW);

    for (String line : List.of(ZAP, PLAIN)) {
      Optional<String> found = trial.findFault(line.formatted(id), left);
      assertThat(found.isEmpty()).isEqualTo(fault.isEmpty());
      assertThat(found.orElse("")).contains(fault);
    }
  }
}
