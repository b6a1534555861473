package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.preflight.CertificateUse;
import io.clusterrecovery.internal.preflight.ClockRules;
import io.clusterrecovery.internal.preflight.Fleet;
import io.clusterrecovery.internal.preflight.FleetResult;
import io.clusterrecovery.internal.preflight.PreflightRules;
import io.clusterrecovery.internal.preflight.PreflightScript;
import io.clusterrecovery.internal.preflight.PreflightWants;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks hosts before a recovery, and reports all problems at once.
 *
 * <ol>
 *   <li>On every host, one script runs as root, on all hosts at the same time. It reads the clock,
 *       the free space, SELinux, the installed tools and their versions, and the certificates. A
 *       host that lacks a program of the SDK's scripts is a problem. The script reads only {@code
 *       CERTIFICATE} blocks, no private keys.
 *   <li>Clocks are compared with four time stamps, as NTP does, so the time of the round trip is
 *       known as the uncertainty. If two hosts certainly differ by more than {@link
 *       Builder#clockSkew}, that is a problem; by more than {@value #WARN_SKEW_SECONDS} s, a
 *       warning.
 *   <li>Each path of {@link Builder#room} is checked on its file system, even if the path does not
 *       exist yet. Too little free space is a problem, and so is a file system that is not
 *       writable.
 *   <li>A missing tool of {@link Builder#needs} is a problem. Other tools are only listed.
 *   <li>An expired certificate is a problem, measured by the clock of its host. In the usual
 *       places, one that the recovery does not need is only a warning: one that no setting on the
 *       host names, and on OpenShift 4.4 and later every one but etcd's own. A certificate that
 *       expires within {@link Builder#certificatesFor} is a warning. In a bundle of authorities,
 *       only the certificate that is valid longest counts.
 * </ol>
 *
 * <p>Changes nothing, and is safe to run at any time. As a {@link RecoveryStep} it refuses if there
 * is a problem. Immutable and thread-safe.
 */
public final class Preflight implements RecoveryStep<PreflightReport> {
  /** The default for the largest allowed difference between two clocks, in seconds: {@value}. */
  public static final int DEFAULT_SKEW_SECONDS = 5;

  /**
   * The difference between two clocks that gives a warning, in seconds: {@value}, as in etcd
   * itself.
   */
  public static final int WARN_SKEW_SECONDS = ClockRules.WARN_SECONDS;

  /** The default for how many days before its end a certificate gives a warning: {@value}. */
  public static final int DEFAULT_CERTIFICATE_DAYS = 7;

  private final Fleet fleet;
  private final PreflightWants wants;
  private final List<String> certificates;

  private Preflight(Builder settings) {
    this.fleet = settings.fleet;
    this.wants =
        new PreflightWants(
            settings.room,
            settings.needs,
            settings.clockSkew == null
                ? Duration.ofSeconds(DEFAULT_SKEW_SECONDS)
                : settings.clockSkew,
            settings.certificatesFor == null
                ? Duration.ofDays(DEFAULT_CERTIFICATE_DAYS)
                : settings.certificatesFor);
    this.certificates =
        settings.certificates.isEmpty() ? PreflightScript.USUAL_PLACES : settings.certificates;
  }

  /** {@return a builder for these hosts, at least one, each with a name of its own} */
  public static Builder of(RemoteHost... hosts) {
    return of(List.of(hosts));
  }

  /** {@return a builder for these hosts, at least one, each with a name of its own} */
  public static Builder of(Collection<? extends RemoteHost> hosts) {
    return new Builder(Fleet.of(hosts));
  }

  /**
   * Checks all hosts. Never throws for a problem: a host that cannot be checked is a problem in the
   * report, too.
   *
   * @throws RefusedException if the calling thread is interrupted
   */
  public PreflightReport check() {
    return look(RunContext.standalone()).report();
  }

  @Override
  public String operation() {
    return "check hosts";
  }

  @Override
  public Prepared<PreflightReport> prepare(RunContext run) {
    PreflightRules.Verdict verdict = look(run);
    PreflightReport report = verdict.report();
    Plan.Builder plan = Plan.of(operation(), fleet.toString());
    report.hosts().values().forEach(h -> h.facts().forEach(f -> plan.fact(f.name(), f.value())));
    report.problems().forEach(plan::refuse);
    verdict.shown().forEach(plan::warn);
    report.warnings().stream().filter(w -> !verdict.shown().contains(w)).forEach(plan::note);
    report.hosts().values().forEach(h -> h.notes().forEach(plan::note));
    return new Prepared<>(plan.build(), context -> report);
  }

  private PreflightRules.Verdict look(RunContext run) {
    PreflightScript script = new PreflightScript(wants, certificates, run.clock());
    Map<String, RemoteHost> hosts = new ConcurrentHashMap<>();
    FleetResult<HostState> seen =
        fleet.observe(
            "preflight",
            host -> {
              hosts.put(host.name(), host);
              return script.look(host);
            });
    boolean named = !certificates.equals(PreflightScript.USUAL_PLACES);
    return PreflightRules.judge(
        seen,
        wants,
        run.clock().now(),
        (host, path) ->
            named
                ? CertificateUse.NEEDED
                : CertificateUse.of(requireNonNull(hosts.get(host)), path));
  }

  @Override
  public String toString() {
    return "preflight of " + fleet;
  }

  /** Collects the settings. Not thread-safe. */
  public static final class Builder {
    private final Fleet fleet;
    private final Map<String, Long> room = new LinkedHashMap<>();
    private final List<String> needs = new ArrayList<>();
    private final List<String> certificates = new ArrayList<>();
    private @Nullable Duration clockSkew;
    private @Nullable Duration certificatesFor;

    private Builder(Fleet fleet) {
      this.fleet = fleet;
    }

    /**
     * Requires free space, once for each path.
     *
     * @param path the absolute path of the future data; it need not exist yet
     * @param bytes how many bytes must be free there, zero or more
     */
    public Builder room(String path, long bytes) {
      if (bytes < 0) {
        throw new IllegalArgumentException("not a number of bytes: " + bytes);
      }
      this.room.put(absolute(path), SetOnce.value("room of " + path, this.room.get(path), bytes));
      return this;
    }

    /** Requires installed programs, by their names. */
    public Builder needs(String... programs) {
      for (String program : programs) {
        if (!program.matches("[A-Za-z0-9][A-Za-z0-9._+-]*")) {
          throw new IllegalArgumentException("not the name of a program: '" + program + "'");
        }
        needs.add(program);
      }
      return this;
    }

    /**
     * Sets where to look for certificates, instead of the usual places: files, folders with
     * everything below them, or shell patterns.
     */
    public Builder certificates(String... paths) {
      for (String path : paths) {
        certificates.add(absolute(path));
      }
      return this;
    }

    /**
     * Sets the largest allowed difference between two clocks, more than zero; {@value
     * Preflight#DEFAULT_SKEW_SECONDS} seconds if not set.
     */
    public Builder clockSkew(Duration most) {
      Limits.positive("clockSkew", most);
      this.clockSkew = SetOnce.value("clockSkew", this.clockSkew, most);
      return this;
    }

    /**
     * Sets how long certificates should still be valid, zero or more; {@value
     * Preflight#DEFAULT_CERTIFICATE_DAYS} days if not set.
     */
    public Builder certificatesFor(Duration time) {
      Limits.notNegative("certificatesFor", time);
      this.certificatesFor = SetOnce.value("certificatesFor", this.certificatesFor, time);
      return this;
    }

    /** {@return the preflight; no host is contacted yet} */
    public Preflight build() {
      return new Preflight(this);
    }

    private static String absolute(String path) {
      if (!path.startsWith("/") || path.chars().anyMatch(c -> c < ' ')) {
        throw new IllegalArgumentException("not an absolute path: '" + path + "'");
      }
      return path;
    }

    @Override
    public String toString() {
      return "Preflight of " + fleet + ", not built yet";
    }
  }
}
