package io.clusterrecovery.etcd.internal.platform.kubeadm;

import io.clusterrecovery.Code;
import io.clusterrecovery.HostState.CertificateSpan;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides about the renewal on one host: pure functions.
 *
 * @param used the certificates in use
 */
record RenewalRules(String host, CertificateDates used, List<RenewableCertificate> renewable) {
  /**
   * Certificates that end sooner are renewed, so that one run serves for a cluster whose masters
   * joined in turn.
   */
  private static final Duration SOON = Duration.ofDays(30);

  /** A renewal takes less than this. */
  private static final Duration JUST_NOW = Duration.ofMinutes(30);

  static final String OTHER_WAY =
      "Renew them in the way that they were made, and restart the programs that use them. Or put the key of their kubeadm authority, such as etcd/ca.key, on that host for one renewal.";

  /** {@return the certificates that prompt a renewal} */
  static List<CertificateSpan> ending(CertificateDates dates) {
    return dates.endingWithin(SOON).stream()
        .filter(span -> !CertificateDates.isAuthority(span))
        .toList();
  }

  /** {@return the ending certificates that kubeadm cannot renew there} */
  List<CertificateSpan> foreign() {
    return ending(used).stream().filter(span -> find(span).isEmpty()).toList();
  }

  boolean hasWork() {
    return ending(used).size() > foreign().size();
  }

  boolean hasExpiredForeign() {
    return foreign().stream().anyMatch(used.invalid()::contains);
  }

  String describeForeign() {
    return "kubeadm cannot renew these certificates on %s, because their authority's key is not there, or they are not its own: %s."
        .formatted(
            host,
            foreign().stream()
                .map(span -> "%s (until %s)".formatted(span.path(), span.until()))
                .collect(Collectors.joining(", ")));
  }

  /**
   * {@return the certificates to renew} A kubelet rotates its own, so that is renewed only if it
   * ends.
   */
  List<RenewableCertificate> toRenew() {
    return Stream.concat(
            renewable.stream().filter(one -> !one.isKubelets()),
            ending(used).stream()
                .flatMap(span -> find(span).stream())
                .filter(RenewableCertificate::isKubelets)
                .limit(1))
        .toList();
  }

  /** Refuses an authority that is not valid, and warns of one that ends. */
  void judgeAuthorities(Plan.Builder plan) {
    for (CertificateSpan span :
        used.endingWithin(SOON).stream().filter(CertificateDates::isAuthority).toList()) {
      if (used.invalid().contains(span)) {
        plan.refuse(
            Code.CERTIFICATE_EXPIRED,
            "%s: the authority %s %s.".formatted(host, span.path(), used.whyInvalid(span).words()),
            CertificateDates.cureOfAuthority(used.whyInvalid(span)));
      } else {
        String ends =
            "The authority %s ends at %s, and all its certificates with it. A renewal does not extend it. %s"
                .formatted(span.path(), span.until(), CertificateDates.ROTATE);
        plan.warn(ends).remains(ends);
      }
    }
  }

  /** Warns of each way in which the renewal falls short. */
  void warn(Plan.Builder plan) {
    if (!foreign().isEmpty()) {
      plan.warn(describeForeign()).remains(describeForeign() + " " + OTHER_WAY);
    }
    toRenew().stream()
        .filter(one -> !one.key().equals(one.oldKey()))
        .forEach(one ->
            plan.warn(
                "kubeadm on %s makes no %s keys, so %s gets %s."
                    .formatted(host, one.oldKey(), one.path(), one.key())));
    List<String> shortLived =
        toRenew().stream()
            .filter(one -> one.lifetime().compareTo(SOON) <= 0)
            .map(one -> "%s (%s hours)".formatted(one.path(), one.lifetime().toHours()))
            .toList();
    if (!shortLived.isEmpty()) {
      plan.warn(
              "Certificates on %s keep their short lifetime: %s."
                  .formatted(host, String.join(", ", shortLived)))
          .remains(
              "Renew the short-lived certificates on %s again before they end. 'kubeadm certs renew' there gives them kubeadm's lifetime instead, a year by default."
                  .formatted(host));
    }
  }

  /**
   * {@return the renewed files that still end soon} One with a short lifetime must have all of it
   * left.
   */
  List<String> stillEnding(CertificateDates after) {
    return ending(after).stream()
        .filter(span ->
            find(span)
                .filter(
                    one -> span.until().isBefore(after.now().plus(one.lifetime()).minus(JUST_NOW)))
                .isPresent())
        .map(CertificateSpan::path)
        .toList();
  }

  /**
   * {@return a warning if etcd has quorum, and loses it while one more voter restarts} A single
   * voter has no choice.
   */
  static Optional<String> quorumRisk(int voters, List<String> down) {
    if (voters == 1 || voters - down.size() != voters / 2 + 1) {
      return Optional.empty();
    }
    String loss = "etcd loses its quorum during each restart, and the API stops for that time: ";
    return Optional.of(
        down.isEmpty()
            ? loss + "it has only two voters."
            : loss
                + "no read succeeds on %s. To avoid that, bring those members back first."
                    .formatted(String.join(", ", down)));
  }

  private Optional<RenewableCertificate> find(CertificateSpan span) {
    return renewable.stream().filter(one -> one.path().equals(span.path())).findFirst();
  }
}
