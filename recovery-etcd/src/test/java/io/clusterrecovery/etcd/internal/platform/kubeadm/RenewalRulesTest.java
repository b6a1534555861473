package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.HostState.CertificateSpan;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenewalRulesTest {
  private static final Instant NOW = Instant.parse("2026-05-01T10:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "ECDSA-P256, 28, ECDSA-P256",
    "RSA-4096, 31, RSA-4096",
    "RSA-4096, 30, RSA-2048",
    "ECDSA-P521, 34, ECDSA-P256"
  })
  void keyAfter_kindThatKubeadmMakes_stays(String before, int minor, String after) {
    assertThat(RenewableCertificate.keyAfter(before, minor)).isEqualTo(after);
  }

  @ParameterizedTest
  @CsvSource({
    "P90DT5M, 31, P90D",
    "P3650D, 34, P3650D",
    "P900DT3H7M2S, 34, P365D",
    "-P1D, 34, P365D",
    "P90DT5M, 30, P365D"
  })
  void lifetimeAfter_chosenLifetime_stays(Duration validity, int minor, Duration after) {
    assertThat(RenewableCertificate.lifetimeAfter(validity, minor)).isEqualTo(after);
  }

  @ParameterizedTest
  @CsvSource({"365, 365, 0", "365, 5, 1", "10, 10, 0", "10, 5, 1"})
  void stillEnding_daysLeftAfterTheRenewal_areJudgedAsBefore(int lifetime, int left, int wrong) {
    assertThat(rules(lifetime, dates(5, "apiserver.crt")).stillEnding(dates(left, "apiserver.crt")))
        .hasSize(wrong);
  }

  @ParameterizedTest
  @CsvSource({"-1, 1, 0", "10, 0, 1", "40, 0, 0"})
  void judgeAuthorities_daysLeft_refuseOrWarn(int days, int refusals, int warnings) {
    Plan.Builder plan = Plan.of("renew", "a");

    rules(365, dates(days, "ca.crt")).judgeAuthorities(plan);

    assertThat(plan.build().refusals()).hasSize(refusals);
    assertThat(plan.build().warnings()).hasSize(warnings);
    assertThat(plan.build().remaining()).hasSize(warnings);
  }

  @Test
  void warn_shortLifetime_namesTheFileAndLeavesATask() {
    Plan.Builder plan = Plan.of("renew", "a");

    rules(3, dates(2, "apiserver.crt")).warn(plan);

    assertThat(plan.build().warnings())
        .singleElement()
        .asString()
        .contains("apiserver.crt (72 hours)");
    assertThat(plan.build().remaining()).singleElement().asString().contains("kubeadm certs renew");
  }

  @Test
  void warn_certificateOfAnotherAuthority_staysATask() {
    RenewalRules rules = rules(365, dates(5, "apiserver.crt", "apiserver-etcd-client.crt"));
    Plan.Builder plan = Plan.of("renew", "a");

    rules.warn(plan);

    assertThat(rules.hasWork()).isTrue();
    assertThat(plan.build().remaining())
        .singleElement()
        .asString()
        .contains("apiserver-etcd-client.crt");
    assertThat(rules(365, dates(5, "company.crt")).hasWork()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, false",
    "2, 0, true",
    "3, 0, false",
    "3, 1, true",
    "3, 2, false",
    "5, 1, false",
    "5, 2, true"
  })
  void quorumRisk_noVoterToSpare_warns(int voters, int down, boolean warns) {
    assertThat(RenewalRules.quorumRisk(voters, Collections.nCopies(down, "c")).isPresent())
        .isEqualTo(warns);
  }

  @Test
  void certificatesThatAreNotValidYet_areRenewedUnlessTheAuthorityIsOne() {
    Function<String, RenewalRules> early =
        path ->
            rules(
                365,
                new CertificateDates(
                    NOW,
                    List.of(
                        new CertificateSpan(
                            path, "CN=x", NOW.plusSeconds(60), NOW.plus(Duration.ofDays(365))))));
    Plan.Builder plan = Plan.of("renew", "a");

    early.apply("ca.crt").judgeAuthorities(plan);

    assertThat(plan.build().refusals())
        .singleElement()
        .asString()
        .contains("is not valid before", "clock");
    assertThat(early.apply("apiserver.crt").hasWork()).isTrue();
  }

  private static RenewalRules rules(int lifetime, CertificateDates used) {
    return new RenewalRules(
        "a",
        used,
        List.of(
            new RenewableCertificate(
                "apiserver", "apiserver.crt", "RSA-2048", "RSA-2048", Duration.ofDays(lifetime))));
  }

  private static CertificateDates dates(int days, String... paths) {
    return new CertificateDates(
        NOW,
        Stream.of(paths)
            .map(path ->
                new CertificateSpan(path, "CN=x", Instant.EPOCH, NOW.plus(Duration.ofDays(days))))
            .toList());
  }
}
