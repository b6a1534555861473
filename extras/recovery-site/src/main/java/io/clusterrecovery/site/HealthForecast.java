package io.clusterrecovery.site;

import io.clusterrecovery.Code;
import io.clusterrecovery.HostState;
import io.clusterrecovery.Preflight;
import io.clusterrecovery.PreflightReport;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.internal.shared.FailedLook;
import io.clusterrecovery.internal.shared.LockEntry;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.internal.check.DiagnosisText;
import io.clusterrecovery.site.internal.check.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Adds to a check what {@link Preflight} and the diagnosis find today. */
record HealthForecast(
    ClusterDescription cluster, List<ClusterHost> answering, CheckFindings findings) {
  private static final Duration CERTIFICATES = Duration.ofDays(30);
  private static final String DIAGNOSE = "Run 'recover diagnose', and follow its advice.";

  /**
   * If there are problems, a look at each host alone tells whose they are. The rest, such as clocks
   * that differ, count for all.
   */
  void checkHosts() {
    cluster.warnings().forEach(findings::warn);
    cluster.site().snapshotFolderWarning().ifPresent(findings::warn);
    findings.ask(
        Scenario.about(cluster.etcdHosts()),
        () -> {
          PreflightReport all = preflight(answering);
          all.hosts()
              .forEach(
                  (name, host) ->
                      host.unread()
                          .forEach(
                              file ->
                                  findings.warn(
                                      "%s: certificates not checked: %s.".formatted(name, file))));
          findEndingCertificates(
                  all.hosts().values(), cluster.traits().rotatesCertificates(), Instant.now())
              .ifPresent(findings::warn);
          List<Refusal> common = new ArrayList<>(all.problems());
          for (ClusterHost host : all.isClear() ? List.<ClusterHost>of() : answering) {
            List<Refusal> own = preflight(List.of(host)).problems();
            own.forEach(why -> findings.refuse(why, Scenario.needing(host, cluster)));
            common.removeAll(own);
          }
          return common;
        });
  }

  /**
   * {@return one warning for all certificates that end soon}
   *
   * @param rotated whether operators renew all but etcd's in time; many of those last only 30 days
   */
  static Optional<String> findEndingCertificates(
      Collection<HostState> hosts, boolean rotated, Instant now) {
    List<Map.Entry<String, HostState.CertificateSpan>> ending =
        hosts.stream()
            .flatMap(
                host ->
                    host.certificates().stream()
                        .filter(
                            one ->
                                one.until().isAfter(now)
                                    && one.until().isBefore(now.plus(CERTIFICATES)))
                        .filter(one -> !rotated || one.path().contains("/etcd-certs/"))
                        .map(one -> Map.entry(host.host(), one)))
            .toList();
    return ending.stream()
        .min(Comparator.comparing(one -> one.getValue().until()))
        .map(
            first ->
                "Certificates that end within %s days: %s. The first is %s on %s, at %s."
                    .formatted(
                        CERTIFICATES.toDays(),
                        ending.size(),
                        first.getValue().path(),
                        first.getKey(),
                        first.getValue().until()));
  }

  private PreflightReport preflight(List<ClusterHost> hosts) {
    return Preflight.of(
            hosts.stream().map(host -> cluster.connect(host.name())).distinct().toList())
        .room(LockEntry.FILE, 0)
        .certificatesFor(Duration.ZERO)
        .build()
        .check();
  }

  /** {@return the diagnosis, if the platform has one} */
  Optional<Diagnosis> diagnose() {
    return findings
        .<Optional<Diagnosis>>attempt(
            Scenario.about(cluster.etcdHosts()),
            () -> {
              try {
                return Optional.of(ClusterDiagnoser.on(cluster).build().diagnose());
              } catch (RefusedException e) {
                if (e.code() != Code.PLATFORM_UNSUPPORTED) {
                  throw e;
                }
                answering.forEach(this::checkLock);
                return Optional.empty();
              }
            })
        .flatMap(found -> found);
  }

  private void checkLock(ClusterHost host) {
    if (cluster.connect(host.name()).read(LockEntry.FILE).isPresent()) {
      findings.refuse(
          new Refusal(
              Code.HOST_LOCKED,
              "A run has locked %s.".formatted(host.name()),
              "Finish the run that %s names there, or roll it back.".formatted(LockEntry.FILE)),
          Scenario.needing(host, cluster));
    }
  }

  /** Called last: the diagnosis speaks only where no planner has found the reason. */
  void judge(Diagnosis found) {
    Set<Scenario> all = Scenario.about(cluster.etcdHosts());
    found.causes().stream()
        .filter(cause -> cause.kind() == Cause.Kind.UNFINISHED_RUN)
        .forEach(
            cause ->
                findings.refuse(
                    new Refusal(Code.HOST_LOCKED, cause.evidence(), cause.cure()), all));
    answering.forEach(host -> judgeHost(host, found));
    Situation situation = found.situation();
    boolean explained =
        (situation == Situation.MINORITY_BROKEN || situation == Situation.UNKNOWN)
            && findings.hasObstacle();
    if (situation != Situation.HEALTHY && !explained) {
      findings.refuse(
          new Refusal(
              situation == Situation.TWO_CLUSTERS ? Code.TWO_CLUSTERS : Code.MEMBERSHIP_UNHEALTHY,
              found.summary(),
              DIAGNOSE),
          all);
    }
    if (!found.isHealthy() && !findings.hasObstacle()) {
      findings.warn(
          found.causes().stream()
                  .findFirst()
                  .map(cause -> FailedLook.about(cause.host(), cause.evidence()))
                  .orElse(found.headline())
              + " "
              + DIAGNOSE);
    }
  }

  /** A restore ends only when each part works on the survivor. */
  private void judgeHost(ClusterHost host, Diagnosis found) {
    Set<Scenario> alone =
        Scenario.surviving(host.runs(ClusterHost.Role.ETCD) ? List.of(host) : cluster.etcdHosts());
    if (findings.hasObstacle(alone)) {
      return;
    }
    found.links().stream()
        .filter(link -> link.host().equals(host.name()) && !link.isProven())
        .min(Comparator.comparing(link -> !link.state().isBroken()))
        .ifPresent(
            link ->
                findings.add(
                    link.state().isBroken() ? Answer.NOT_READY : Answer.NOT_PROVEN,
                    new Refusal(
                        Code.VERIFICATION_FAILED,
                        FailedLook.about(
                            host.name(),
                            link.evidence().stream()
                                .findFirst()
                                .orElse(
                                    "%s is not proven to work."
                                        .formatted(DiagnosisText.words(link.part())))),
                        DIAGNOSE),
                    alone));
  }
}
