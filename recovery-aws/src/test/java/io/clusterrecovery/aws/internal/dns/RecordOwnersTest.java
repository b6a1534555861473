package io.clusterrecovery.aws.internal.dns;

import static io.clusterrecovery.aws.internal.dns.DnsFixtures.alias;
import static io.clusterrecovery.aws.internal.dns.DnsFixtures.record;
import static io.clusterrecovery.aws.internal.dns.DnsFixtures.zone;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names are those that external-dns makes of its settings txt-prefix and txt-suffix. */
class RecordOwnersTest {
  private static final String MARK = "\"heritage=external-dns,external-dns/owner=x\"";
  private static final RecordId API = RecordId.plain("api.lab.test", "A");

  @ParameterizedTest(name = "{0}: address {1}, alias {2}")
  @CsvSource({
    "api,                 true,  true",
    "a-api,               true,  true",
    "cname-api,           false, true",
    "aaaa-api,            false, false",
    "extdns-api,          true,  true",
    "extdns-a-api,        true,  true",
    "extdns-cname-api,    false, true",
    "a-txt.api,           true,  true",
    "aaaa-txt.api,        false, false",
    "txt.a-api,           true,  true",
    "a-api-txt,           true,  true",
    "cname-api-txt,       false, true",
    "api-.a,              true,  true",
    "other,               false, false",
    "a-old-api,           false, false",
    "api-int,             false, false",
    "a-api-int,           false, false",
    "a-api.sub,           false, false",
  })
  void of_textOfExternalDns_isFoundAtEachPlace(String text, boolean address, boolean alias) {
    RecordSeen mark = record(text, "TXT", MARK);
    RecordSeen[] others = {record("old-api", "A", "10.0.0.8"), record("api-int", "A", "10.0.0.9")};

    assertThat(owned(record("api", "A", "10.0.0.7"), mark, others[0], others[1]))
        .isEqualTo(address);
    assertThat(owned(alias("api", "lb.test"), mark, others[0], others[1])).isEqualTo(alias);
  }

  @Test
  void of_textOfADeletedRecordWithALongerName_isOnlyDoubtful() {
    RecordOwners owners =
        new RecordOwners(
            zone(
                record("api", "A", "10.0.0.7"),
                record("a-api-docs", "TXT", MARK),
                record("api-docs", "TXT", MARK)));

    assertThat(owners.of(API)).isEmpty();
    assertThat(owners.doubtful(API)).isPresent();
  }

  @Test
  void of_sameSuffixAtAnotherRecord_isASuffix() {
    assertThat(
            owned(
                record("a-api-prod", "TXT", MARK),
                record("www", "A", "10.0.0.8"),
                record("a-www-prod", "TXT", MARK)))
        .isTrue();
  }

  @Test
  void of_encryptedText_countsOnlyWhereTheTypeIsInTheName() {
    String cipher = "\"" + "QUJD".repeat(20) + "\"";

    assertThat(owned(record("a-api", "TXT", cipher))).isTrue();
    assertThat(owned(record("api", "TXT", cipher))).isFalse();
    assertThat(owned(record("a-api", "TXT", "\"v=spf1 -all\""))).isFalse();
  }

  @Test
  void of_found_namesTheTextAndItsPlace() {
    assertThat(new RecordOwners(zone(record("a-api", "TXT", MARK))).of(API))
        .contains(MARK + " at a-api.lab.test");
  }

  private static boolean owned(RecordSeen... records) {
    return new RecordOwners(zone(records)).of(API).isPresent();
  }
}
