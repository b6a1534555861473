package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.testkit.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The list of dropped members, as release f0631a38b wrote it. The file is never made anew. */
class ReleasedPlacesTest {
  private static final Path STORED =
      Path.of("src/test/resources/io/clusterrecovery/etcd/f0631a38b/inherited-places");

  @Test
  void read_storedList_hasEachMemberWithItsAddress() throws IOException {
    FakeHost host =
        FakeHost.named("a").file(RunFolder.ROOT + "/inherited-places", Files.readString(STORED));

    assertThat(SupersededPlaces.read(host, List.of()).places())
        .extracting(Place::member)
        .extracting(EtcdMember::phrase)
        .containsExactly(
            "voter b (8e9e05c52164694d) at https://10.0.0.11:2380",
            "learner that has not started (91bc3c398fb3c146) at https://10.0.0.12:2380");
  }
}
