package io.clusterrecovery.aws.internal.dns;

import static io.clusterrecovery.aws.internal.dns.DnsFixtures.record;
import static io.clusterrecovery.aws.internal.dns.DnsFixtures.weighted;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeersOnlyTest {
  private static final String LOST = "10.0.0.2";
  private static final String NEW = "10.0.0.4";
  private static final String SURVIVOR = "10.0.0.1";

  private final ZoneSeen zone =
      DnsFixtures.zone(
          record("etcd-1", "A", LOST),
          record("peer", "CNAME", "etcd-1.lab.test"),
          record("single", "A", LOST),
          record("all", "A", "10.0.0.3", LOST),
          weighted("routed", "one", "10.0.0.3"),
          weighted("routed", "two", LOST));

  @ParameterizedTest
  @CsvSource({
    "etcd-1.lab.test, etcd-1",
    "peer.lab.test, etcd-1",
    "none, ''",
    "unknown, etcd-1 single",
    "etcd-1.other.test, etcd-1 single"
  })
  void allows_newMaster_onlyInNamesThatAJoinMayNeed(String peers, String allowed) {
    Optional<Set<String>> names =
        switch (peers) {
          case "unknown" -> Optional.empty();
          case "none" -> Optional.of(Set.of());
          default -> Optional.of(Set.of(peers));
        };
    PeersOnly part = new PeersOnly(names, Set.of(SURVIVOR));

    assertThat(
            zone.all()
                .filter(one -> one.addresses().contains(LOST) && part.allows(one, NEW, zone))
                .map(one -> one.id().name().replace(".lab.test", ""))
                .collect(Collectors.joining(" ")))
        .isEqualTo(allowed);
    assertThat(zone.all()).allMatch(one -> part.allows(one, SURVIVOR, zone));
  }
}
