package io.clusterrecovery.site.internal.scope;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.Insides;
import io.clusterrecovery.site.internal.cluster.Visit;
import io.clusterrecovery.site.internal.cluster.Visit.Reach;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The file has a, b and c at 192.0.2.1 to 3. A member is written as its name and the end of its
 * address. The person has named x.
 */
class PresentMastersTest {
  @TempDir Path folder;
  private List<String> named = List.of();

  @Test
  void decide_addressHasAnotherMember_takesItsListWithoutQuorum() throws IOException {
    assertThat(decide("x1 y5 z6", "a1 b2 c3", seen("x1", "x1 y5 z6", ""))).isEqualTo("x1 y5 z6");
  }

  @Test
  void decide_namedSuccessorHasLostItsData_keepsAllThatMayBeMasters() throws IOException {
    named = List.of("b", "c", "y");

    assertThat(decide("", "a1 b2 c3", seen("x1", "", "b2 x1 y5"))).isEqualTo("b2 c3 x1 y5");
  }

  @Test
  void decide_listMayBeOlderThanTheFile_leavesNoHostOut() throws IOException {
    assertThat(decide("a1 y5 z6", "", seen("a1", "a1 y5 z6", ""))).isEqualTo("a1 y5 z6 b2 c3");
  }

  @Test
  void decide_onlyTheBackupListsThem_addsNone() throws IOException {
    assertThat(decide("", "a1 x4 y5", seen("a1", "", ""))).isEqualTo("a1 b2 c3");
  }

  @Test
  void decide_sameNameAtANewAddress_followsIt() throws IOException {
    assertThat(
            decide("a1 b2 c6", "a1 b2 c6", seen("a1", "a1 b2 c6", ""), seen("c6", "a1 b2 c6", "")))
        .isEqualTo("a1 b2 c6");
  }

  @Test
  void decide_addressesAreSwapped_leavesTheMistakeToThePlan() throws IOException {
    assertThat(decide("b1 a2 c3", "b1 a2 c3", seen("b1", "b1 a2 c3", ""))).isEqualTo("a1 b2 c3");
  }

  private String decide(String listed, String saved, Visit... visits) throws IOException {
    Files.writeString(folder.resolve("config"), "ProxyCommand false\n");
    Map<EtcdMember, String> addresses = new HashMap<>();
    Stream.concat(
            members(listed + " " + saved).stream(),
            Stream.of(visits).flatMap(visit -> visit.founders().stream()))
        .forEach(member -> addresses.put(member, member.peerUrls().get(0).getHost()));
    try (ClusterDescription cluster =
        ClusterDescription.read(
            Files.writeString(
                folder.resolve("site.yaml"),
                "platform: kubeadm\nssh: {config: config}\nmasters: {a: 192.0.2.1, b: 192.0.2.2, c: 192.0.2.3}"))) {
      return new PresentMasters(
              Insides.of(cluster),
              List.of(visits),
              addresses,
              members(listed),
              Stream.of(visits).filter(visit -> visit.hasMember("x")).toList(),
              Set.of(),
              members(saved))
          .decide(named, List.of()).stream()
              .map(host -> host.name() + host.master().address().substring(8))
              .collect(Collectors.joining(" "));
    }
  }

  private static Visit seen(String host, String listed, String founders) {
    return new Visit(
        master(host),
        Reach.SEEN,
        Optional.of(master(host).name()),
        members(listed),
        false,
        members(founders),
        Visit.Details.NONE);
  }

  private static Master master(String word) {
    return new Master(word.substring(0, 1), "192.0.2." + word.substring(1));
  }

  private static List<EtcdMember> members(String words) {
    return Stream.of(words.split(" ", -1))
        .filter(word -> !word.isEmpty())
        .map(word ->
            new EtcdMember(
                word,
                master(word).name(),
                List.of(URI.create("https://%s:2380".formatted(master(word).address()))),
                List.of(),
                EtcdMember.Role.VOTER))
        .toList();
  }
}
