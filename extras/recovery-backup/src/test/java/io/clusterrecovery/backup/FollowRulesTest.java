package io.clusterrecovery.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.etcd.EtcdMember;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowRulesTest extends SiteFixture {
  private static final Map<String, String> KEYS = Map.of("a", "1", "b", "2");

  @ParameterizedTest
  @CsvSource({
    "a=1 b=2, 10.0.0.1, ",
    "a=1, 10.0.0.1, ",
    "a=1 b=3, 10.0.0.1, it does not have the present keys of b",
    "a=1 b=2 c=4, 10.0.0.1, it does not have the present keys of c",
    "a=1 b=2, 10.9.9.9, etcd has other members now"
  })
  void findUnfit_keysAndMembersOfToday_mustBeInTheBackup(String keys, String address, String why) {
    Map<String, String> now =
        Stream.of(keys.split(" "))
            .collect(Collectors.toMap(each -> each.substring(0, 1), each -> each.substring(2)));

    assertThat(FollowRules.findUnfit(backup(false, KEYS), site.signing.signer(), now, at(address)))
        .isEqualTo(Optional.ofNullable(why));
  }

  @Test
  void findUnfit_staleOrWithoutProofOfItsKeys_isUnfit() {
    String signer = site.signing.signer();
    SignatureFile edited =
        SignatureFile.parse(backup(false, KEYS).text().replace("b=2", "b=3").getBytes(UTF_8));

    assertThat(FollowRules.findUnfit(backup(true, KEYS), signer, KEYS, at("10.0.0.1")))
        .contains("it is possibly stale");
    assertThat(FollowRules.findUnfit(backup(false, KEYS), "other", KEYS, at("10.0.0.1")))
        .contains("another key has signed it");
    assertThat(FollowRules.findUnfit(edited, signer, KEYS, at("10.0.0.1")))
        .contains("it does not record its keys");
  }

  @ParameterizedTest
  @CsvSource({
    "24, 17000, 1000, false",
    "26, 10, 1, true",
    "1, 20000, 1, true",
    "1, 10, 1025, true"
  })
  void isTooLong_byAgeCountOrBytes(int hours, int segments, long mebibytes, boolean tooLong) {
    SignatureFile backup = backup(false, KEYS);

    assertThat(
            FollowRules.isTooLong(
                backup, segments, mebibytes << 20, backup.time().plus(Duration.ofHours(hours))))
        .isEqualTo(tooLong);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 2", "2, 10, 4", "256, 300, 300", "300, 310, 300", "300, 1000, 2"})
  void pauseAfterBackup_backupsInARow_growsToALimit(int last, int since, int next) {
    assertThat(FollowRules.pauseAfterBackup(Duration.ofSeconds(last), Duration.ofSeconds(since)))
        .hasSeconds(next);
  }

  private SignatureFile backup(boolean stale, Map<String, String> keys) {
    Manifest manifest = site.contents(TestSite.UID, 0, stale, List.of()).manifest();
    String text =
        SignatureFile.of(manifest, 1, "0".repeat(64), site.signing)
            .withMembers(at("10.0.0.1"), site.signing)
            .withKeys(keys, site.signing)
            .text();
    return SignatureFile.parse(text.getBytes(UTF_8));
  }

  private static List<EtcdMember> at(String address) {
    return List.of(
        new EtcdMember(
            "1f",
            "a",
            List.of(URI.create("https://etcd-0.example:2380")),
            List.of(URI.create("https://" + address + ":2379")),
            EtcdMember.Role.VOTER));
  }
}
