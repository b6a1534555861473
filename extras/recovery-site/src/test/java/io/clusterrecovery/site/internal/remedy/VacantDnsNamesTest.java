package io.clusterrecovery.site.internal.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.Insides;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VacantDnsNamesTest {
  private static final String SITE =
      """
      platform: openshift41
      masters:
        m0: {address: 10.0.0.10, peerUrl: 'https://etcd-0.test:2380'}
        m1: {address: 10.0.0.11, peerUrl: 'https://etcd-1.test:2380'}
        m2: {address: 10.0.0.12, peerUrl: 'https://etcd-2.test:2380'}
      """;

  @TempDir Path folder;

  /** A member is MASTER:RECORD. The new masters are m3 and m4; "-" is a host without a record. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "in order, true, m0:0, - -, m1:1 m2:2",
    "corrected by hand in the other order, true, m0:0, 2 1, m2:2 m1:1",
    "one corrected by hand, true, m0:0, - 1, m2:2 m1:1",
    "resumed, true, m0:0 m3:1, - -, m1:1 m2:2",
    "a silent master is still a member, true, m0:0 m1:1, -, m2:2",
    "the site file lacks a successor, true, m0:0 m9:1, -, m2:2",
    "too few places, true, m0:0 m1:1, - -, ''",
    "no zone and no record, false, m0:0, - -, ''",
    "no zone, false, m0:0, 2 1, m3:2 m4:1"
  })
  void assign_byMembersAndRecords_takesNoNameThatIsInUse(
      String name, boolean zone, String members, String records, String places) throws IOException {
    List<Optional<URI>> own =
        Stream.of(records.split(" ", -1))
            .map(record ->
                Optional.of(record)
                    .filter(given -> !given.equals("-"))
                    .map(VacantDnsNamesTest::url))
            .toList();
    List<Master> added =
        List.of(new Master("m3", "10.0.0.13"), new Master("m4", "10.0.0.14"))
            .subList(0, own.size());
    Path file =
        Files.writeString(
            folder.resolve("site.yaml"), SITE + (zone ? "aws: {region: us-east-1, zone: Z1}" : ""));

    try (ClusterDescription cluster = ClusterDescription.read(file)) {
      VacantDnsNames vacant =
          new VacantDnsNames(
              Insides.of(cluster),
              cluster.hosts().subList(1, 3),
              Stream.of(members.split(" ", -1)).map(VacantDnsNamesTest::member).toList());

      assertThat(
              vacant.assign(added, own).stream()
                  .map(place ->
                      place.name() + ":" + place.peerUrl().orElseThrow().getHost().charAt(5))
                  .collect(Collectors.joining(" ")))
          .isEqualTo(places);
    }
  }

  private static EtcdMember member(String text) {
    return new EtcdMember(
        text.substring(3),
        "etcd-member-" + text.substring(0, 2),
        List.of(url(text.substring(3))),
        List.of(),
        EtcdMember.Role.VOTER);
  }

  private static URI url(String record) {
    return URI.create("https://etcd-%s.test:2380".formatted(record));
  }
}
