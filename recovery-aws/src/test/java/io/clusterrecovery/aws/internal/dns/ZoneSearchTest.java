package io.clusterrecovery.aws.internal.dns;

import static io.clusterrecovery.aws.internal.dns.DnsFixtures.record;
import static io.clusterrecovery.aws.internal.dns.DnsFixtures.settings;
import static io.clusterrecovery.aws.internal.dns.DnsFixtures.zone;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneSearchTest {
  @ParameterizedTest
  @CsvSource({
    "ip-10-0-1-11.ec2.internal, true",
    "IP-10-0-1-11.eu-west-1.compute.internal., true",
    "ec2-192-0-2-7.compute-1.amazonaws.com, true",
    "hop.lab.test, true",
    "old.lab.test, true",
    "ip-10-0-1-110.ec2.internal, false",
    "ip-10-0-1-13.ec2.internal, false",
    "ip-10-0-1-11.lab.test, false",
    "bastion.lab.test, false"
  })
  void tasks_cname_isNamedIfItLeadsToALostHost(String target, boolean named) {
    ZoneSeen zone =
        zone(
            record("bastion", "CNAME", target),
            record("hop", "CNAME", "ip-10-0-1-11.ec2.internal"),
            record("old", "A", "10.0.1.11"),
            record("ip-10-0-1-11", "A", "10.0.1.13"));
    DnsSettings settings =
        settings(
            Map.of(),
            new DnsAccepted(false, Set.of(), Map.of(), Set.of(), Set.of()),
            "10.0.1.11",
            "192.0.2.7");

    assertThat(new ZoneSearch(settings, zone, DnsRules.decide(settings, zone), List.of()).tasks())
        .filteredOn(task -> task.startsWith("Correct or delete the record bastion.lab.test CNAME"))
        .hasSize(named ? 1 : 0);
  }
}
