package io.clusterrecovery.internal.preflight;

import io.clusterrecovery.Code;
import io.clusterrecovery.HostState;
import io.clusterrecovery.PreflightReport;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.net.Invalidity;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Decides what of the hosts' states stands in the way of a recovery. */
public final class PreflightRules {
  private static final int PATHS_SHOWN = 3;

  private final PreflightWants wants;
  private final Instant now;
  private final List<Refusal> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> invalid = new ArrayList<>();

  private PreflightRules(PreflightWants wants, Instant now) {
    this.wants = wants;
    this.now = now;
  }

  /**
   * The result of the rules.
   *
   * @param shown the report's warnings that a plan prints; the text of the others changes with time
   */
  public record Verdict(PreflightReport report, List<String> shown) {}

  /**
   * Decides, and only warns of invalid certificates that the recovery does not need.
   *
   * @param use tells the use of a certificate by host and path
   */
  public static Verdict judge(
      FleetResult<HostState> seen,
      PreflightWants wants,
      Instant now,
      BiFunction<String, String, CertificateUse> use) {
    PreflightRules rules = new PreflightRules(wants, now);
    Map<String, HostState> hosts = seen.results();
    rules.problems.addAll(seen.refusals());
    ClockRules clocks = new ClockRules(hosts.values(), wants.skew());
    clocks.problem().ifPresent(rules.problems::add);
    rules.warnings.addAll(clocks.warnings());
    for (HostState host : hosts.values()) {
      host.room().forEach((path, room) -> rules.judgeRoom(host.host(), path, room));
      rules.judgeTools(host);
      rules.judgeCertificates(host, use);
      host.unread()
          .forEach(f -> rules.warnings.add(host.host() + ", certificates not checked: " + f + "."));
    }
    rules.warnings.addAll(rules.invalid);
    return new Verdict(new PreflightReport(hosts, rules.problems, rules.warnings), rules.invalid);
  }

  private void judgeRoom(String host, String path, HostState.Room room) {
    if (!room.writable()) {
      refuse(
          Code.READ_ONLY,
          "%s: %s cannot be written to.".formatted(host, path),
          "Find out why (mount, dmesg). Linux makes a file system read-only after a disk error.");
    }
    long needed = Optional.ofNullable(wants.room().get(path)).orElse(0L);
    if (room.freeBytes() < needed) {
      refuse(
          Code.DISK_FULL,
          "%s: %s needs %s bytes, but only %s are free."
              .formatted(host, path, needed, room.freeBytes()),
          "Free some space there, or choose another path.");
    }
  }

  private void judgeTools(HostState host) {
    for (String tool : wants.needs()) {
      if (!host.tools().containsKey(tool)) {
        refuse(
            Code.TOOL_MISSING,
            host.host() + ": " + tool + " is not installed.",
            "Install " + tool + " on that host.");
      }
    }
  }

  private void judgeCertificates(HostState host, BiFunction<String, String, CertificateUse> use) {
    Instant there = now.plus(host.clock().ahead());
    Map<CertificateUse, List<String>> unneeded = new EnumMap<>(CertificateUse.class);
    for (HostState.CertificateSpan each : host.certificates()) {
      boolean valid = Invalidity.of(each, there).isEmpty();
      CertificateUse its = valid ? CertificateUse.NEEDED : use.apply(host.host(), each.path());
      if (its == CertificateUse.NEEDED) {
        judgeCertificate(host, each, there);
      } else {
        unneeded.computeIfAbsent(its, key -> new ArrayList<>()).add(each.path());
      }
    }
    unneeded.forEach((its, paths) ->
        invalid.add(
            "%s has certificates that are not valid now: %s. %s"
                .formatted(host.host(), listed(paths), consequence(its))));
  }

  private static String listed(List<String> paths) {
    return ShortList.of(paths.stream().sorted().toList(), PATHS_SHOWN);
  }

  private static String consequence(CertificateUse use) {
    return switch (use) {
      case RENEWED_BY_OPENSHIFT -> "OpenShift renews them when etcd and the API server run again.";
      case REQUESTED_BY_KUBELET ->
          "The restore does not need them, but the node stays NotReady without them, and the later steps wait for it. When the API answers, approve this node's requests: 'oc get csr', then 'oc adm certificate approve NAME'.";
      default -> "The recovery does not need them.";
    };
  }

  private void judgeCertificate(
      HostState host, HostState.CertificateSpan certificate, Instant there) {
    String which =
        "%s: the certificate %s (%s)"
            .formatted(host.host(), certificate.path(), certificate.subject());
    Optional<Invalidity> why = Invalidity.of(certificate, there);
    if (why.isPresent()) {
      refuse(
          Code.CERTIFICATE_EXPIRED, "%s %s.".formatted(which, why.get().words()), why.get().cure());
    } else if (certificate.until().isBefore(there.plus(wants.certificatesFor()))) {
      Duration left = Duration.between(there, certificate.until());
      warnings.add(
          "%s expires at %s, in %s h.".formatted(which, certificate.until(), left.toHours()));
    }
  }

  private void refuse(Code code, String found, String next) {
    problems.add(new Refusal(code, found, next));
  }
}
