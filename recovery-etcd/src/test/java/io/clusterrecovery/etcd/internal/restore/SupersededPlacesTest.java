package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.testkit.FakeHost;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SupersededPlacesTest {
  @Test
  void read_membersWithAndWithoutTheirClusterId_hasBoth() {
    String stored =
        """
        [{"id":"b1","name":"b1","peerUrls":["https://b1:2380"],"clientUrls":[],"role":"VOTER","clusterId":"c0ffee"},
         {"id":"c1","name":"c1","peerUrls":["https://c1:2380"],"clientUrls":[],"role":"VOTER"}]
        """;
    FakeHost host = FakeHost.named("f").file(RunFolder.ROOT + "/inherited-places", stored);

    SupersededPlaces read = SupersededPlaces.read(host, List.of());
    assertThat(read.places()).extracting(Place::member).containsExactly(member("b1"), member("c1"));
    assertThat(read.clusterIds()).isEqualTo(Map.of("b1", "c0ffee"));
  }

  @Test
  void clusterIds_recordsDisagreeOnAMember_leavesItOut() {
    SupersededPlaces merged =
        SupersededPlaces.merge(
            List.of(
                listOf(entry("b1", "first"), entry("c1", "first"), entry("d1", "first")),
                listOf(entry("b1", "second"), entry("c1", null), entry("d1", "first"))));

    assertThat(merged.clusterIds()).isEqualTo(Map.of("d1", "first"));
    assertThat(merged.places()).hasSize(3);
  }

  private static SupersededPlaces listOf(SupersededPlaces.Entry... entries) {
    return new SupersededPlaces(List.of(entries), Set.of(), List.of());
  }

  private static SupersededPlaces.Entry entry(String id, @Nullable String clusterId) {
    return SupersededPlaces.Entry.of(member(id), clusterId);
  }

  private static EtcdMember member(String id) {
    return new EtcdMember(
        id,
        id,
        List.of(URI.create("https://%s:2380".formatted(id))),
        List.of(),
        EtcdMember.Role.VOTER);
  }
}
