package io.clusterrecovery.internal.preflight;

import io.clusterrecovery.Code;
import io.clusterrecovery.FleetResult;
import io.clusterrecovery.HostState;
import io.clusterrecovery.PreflightReport;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Certificates;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Decides what of the hosts' states stands in the way of a recovery. */
public final class PreflightRules {
  private final PreflightWants wants;
  private final Instant now;
  private final List<Refusal> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private PreflightRules(PreflightWants wants, Instant now) {
    this.wants = wants;
    this.now = now;
  }

  /**
   * Decides.
   *
   * @param now the time on this machine
   */
  public static PreflightReport report(
      FleetResult<HostState> seen, PreflightWants wants, Instant now) {
    return report(seen, wants, now, (host, path) -> true);
  }

  /**
   * Likewise.
   *
   * @param inUse tells by host and path whether a program uses a certificate; others only warn
   */
  public static PreflightReport report(
      FleetResult<HostState> seen,
      PreflightWants wants,
      Instant now,
      BiPredicate<String, String> inUse) {
    PreflightRules rules = new PreflightRules(wants, now);
    Map<String, HostState> hosts = seen.results();
    rules.problems.addAll(seen.refusals());
    ClockRules clocks = new ClockRules(hosts.values(), wants.skew());
    clocks.problem().ifPresent(rules.problems::add);
    rules.warnings.addAll(clocks.warnings());
    for (HostState host : hosts.values()) {
      host.room().forEach((path, room) -> rules.judgeRoom(host.host(), path, room));
      rules.judgeTools(host);
      host.certificates().forEach(c -> rules.judgeCertificate(host, c, inUse));
      host.unread()
          .forEach(f -> rules.warnings.add(host.host() + ", certificates not checked: " + f + "."));
    }
    return new PreflightReport(hosts, rules.problems, rules.warnings);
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

  private void judgeCertificate(
      HostState host, HostState.CertificateSpan certificate, BiPredicate<String, String> inUse) {
    Instant there = now.plus(host.clock().ahead());
    String which =
        "%s: the certificate %s (%s)"
            .formatted(host.host(), certificate.path(), certificate.subject());
    boolean valid = !certificate.until().isBefore(there) && !certificate.from().isAfter(there);
    if (!valid && !inUse.test(host.host(), certificate.path())) {
      warnings.add(
          "%s is not valid now. No setting on that host names it, so the recovery goes on."
              .formatted(which));
    } else if (certificate.until().isBefore(there)) {
      refuse(
          Code.CERTIFICATE_EXPIRED,
          "%s expired at %s.".formatted(which, certificate.until()),
          Certificates.RENEW);
    } else if (certificate.from().isAfter(there)) {
      refuse(
          Code.CERTIFICATE_EXPIRED,
          "%s is not valid before %s.".formatted(which, certificate.from()),
          "If the clock of the host is wrong, correct the clock. Otherwise issue the certificate"
              + " again.");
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
