package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.Code;
import io.clusterrecovery.HostState;
import io.clusterrecovery.Link;
import io.clusterrecovery.Preflight;
import io.clusterrecovery.PreflightReport;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.net.Invalidity;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.Diagnosis;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.diagnosis.DiagnosisText;
import io.clusterrecovery.site.internal.diagnosis.LinkSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Adds to a check what {@link Preflight} and the diagnosis find today. */
public record HealthForecast(Cluster cluster, List<ClusterHost> answering, CheckFindings findings) {
  private static final Duration CERTIFICATES = Duration.ofDays(30);
  private static final String DIAGNOSE = "Run 'recover diagnose', and follow its advice.";

  /** No planner looks for these, so no obstacle repeats them. */
  private static final Set<Cause.Kind> UNPLANNED =
      Set.of(
          Cause.Kind.REPORTED_FAULT,
          Cause.Kind.MASTERS_DIFFER,
          Cause.Kind.BLOCKING_WEBHOOK,
          Cause.Kind.SLOW_DISK,
          Cause.Kind.UNSTABLE_LEADER);

  /**
   * If there are problems, a look at each host alone tells whose they are. The rest, such as clocks
   * that differ, count for all.
   */
  public void checkHosts() {
    cluster.warnings().forEach(findings::warn);
    cluster.document().snapshotFolderWarning().ifPresent(findings::warn);
    findings.attempt(
        Scenario.about(cluster.etcdHosts()), () -> preflight(answering), this::judgeHosts);
  }

  private void judgeHosts(PreflightReport all, CheckFindings ofAll) {
    all.hosts()
        .forEach((name, host) ->
            host.unread()
                .forEach(file ->
                    findings.warn("%s: certificates not checked: %s.".formatted(name, file))));
    findEndingCertificates(
            all.hosts().values(), cluster.traits().rotatesCertificates(), Instant.now())
        .ifPresent(findings::warn);
    List<Refusal> common = new ArrayList<>(all.problems());
    for (ClusterHost host : all.isClear() ? List.<ClusterHost>of() : answering) {
      findings.ask(
          Scenario.needing(host, cluster),
          () -> {
            List<Refusal> own = preflight(List.of(host)).problems();
            common.removeAll(own);
            return own;
          });
    }
    common.forEach(why -> ofAll.refuse(why, Scenario.about(cluster.etcdHosts())));
  }

  /**
   * {@return one warning for all certificates that end soon}
   *
   * @param rotated whether operators renew all but etcd's in time; many of those last only 30 days
   */
  public static Optional<String> findEndingCertificates(
      Collection<HostState> hosts, boolean rotated, Instant now) {
    List<Map.Entry<String, HostState.CertificateSpan>> ending =
        hosts.stream()
            .flatMap(host ->
                host.certificates().stream()
                    .filter(one ->
                        Invalidity.of(one, now).isEmpty()
                            && Invalidity.of(one, now.plus(CERTIFICATES)).isPresent())
                    .filter(one -> !rotated || one.path().contains("/etcd-certs/"))
                    .map(one -> Map.entry(host.host(), one)))
            .toList();
    return ending.stream()
        .min(Comparator.comparing(one -> one.getValue().until()))
        .map(first ->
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
  public Optional<Diagnosis> diagnose() {
    return findings
        .<Optional<Diagnosis>>attempt(
            Scenario.about(cluster.etcdHosts()),
            () -> {
              try {
                return Optional.of(ClusterDiagnoser.on(cluster.description()).build().diagnose());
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

  /**
   * Called last. On small hosts, the check's own load can make a probe fail, so a second diagnosis
   * may clear a fault.
   */
  public void judge(Diagnosis first, Map<ClusterHost, Refusal> failedLogins) {
    QuickObservation.giveSecondChance();
    Diagnosis found = first.isHealthy() ? first : diagnose().orElse(first);
    List<Link> links = withUnclearedFaults(found.links(), first.links());
    found.causes().stream()
        .filter(cause -> cause.kind() == Cause.Kind.UNFINISHED_RUN)
        .forEach(cause ->
            findings.refuse(
                new Refusal(Code.HOST_LOCKED, cause.evidence(), cause.cure()),
                Scenario.about(cluster.etcdHosts())));
    // A host is silent only if the other masters get no answer either.
    failedLogins.forEach((host, why) -> {
      if (found.members().stream()
          .anyMatch(member ->
              member.name().equals(host.name()) && member.host() == MemberHealth.Host.SILENT)) {
        findings.explain(host, why, Scenario.needing(host, cluster));
      }
    });
    answering.forEach(host ->
        judgeHost(host, links.stream().filter(link -> link.host().equals(host.name())).toList()));
    judgeSituation(found);
    boolean obstacles = findings.hasObstacle();
    found.causes().stream()
        .filter(cause ->
            obstacles
                ? UNPLANNED.contains(cause.kind())
                : LinkSummary.isOwnFault(cause)
                    || links.stream().noneMatch(link -> isOpenOn(cause.host(), link)))
        .forEach(cause ->
            findings.warn(
                FailedObservation.about(cause.host(), cause.evidence()) + " " + DIAGNOSE));
  }

  /** {@return whether the link has a finding of its own} */
  private boolean isOpenOn(String name, Link link) {
    return !link.isProven()
        && link.host().equals(name)
        && cluster.hosts().stream().anyMatch(host -> host.name().equals(name));
  }

  /** {@return the later links, and each broken one that could not be asked again} */
  public static List<Link> withUnclearedFaults(List<Link> later, List<Link> earlier) {
    return Stream.concat(
            later.stream(),
            earlier.stream()
                .filter(old ->
                    old.state().isBroken()
                        && later.stream()
                            .noneMatch(link ->
                                link.host().equals(old.host())
                                    && link.part() == old.part()
                                    && link.state() != Link.State.UNKNOWN)))
        .toList();
  }

  /** The state of etcd as a whole counts unless the findings of single members tell it. */
  private void judgeSituation(Diagnosis found) {
    Situation situation = found.situation();
    boolean ofMembers =
        situation == Situation.MINORITY_BROKEN
            || (situation == Situation.UNKNOWN
                && found.advice().stream()
                    .noneMatch(advice -> advice.needs() == Advice.Need.CHOICE));
    boolean told =
        findings.has(Code.MEMBER_UNKNOWN)
            || findings.has(Code.MEMBERSHIP_UNHEALTHY)
            || found.links().stream()
                .anyMatch(link ->
                    !link.isProven()
                        && (link.part() == Link.Part.HOST || link.part() == Link.Part.ETCD));
    if (situation != Situation.HEALTHY && !(ofMembers && told)) {
      findings.refuse(
          new Refusal(
              situation == Situation.TWO_CLUSTERS ? Code.TWO_CLUSTERS : Code.MEMBERSHIP_UNHEALTHY,
              found.summary(),
              DIAGNOSE),
          Scenario.about(cluster.etcdHosts()));
    }
  }

  /** A restore ends only when each part works on the survivor. */
  private void judgeHost(ClusterHost host, List<Link> links) {
    Set<Scenario> alone =
        Scenario.surviving(host.runs(ClusterHost.Role.ETCD) ? List.of(host) : cluster.etcdHosts());
    for (Link link : links) {
      if (link.state().isBroken() && link.part() == Link.Part.ETCD) {
        // etcd reads its certificates for each connection, so a bad one also spoils a running
        // member.
        Optional<Refusal> file =
            link.state() == Link.State.NOT_READY
                ? findings.find(
                    alone, Answer.NOT_READY, Code.FILE_UNREADABLE, Code.CERTIFICATE_EXPIRED)
                : Optional.empty();
        findings.explain(host, file.orElseGet(() -> describe(link)), alone);
      } else if (link.state().isBroken()) {
        findings.refuse(describe(link), alone);
      }
    }
    if (!findings.hasObstacle(alone)
        && findings.find(alone, Answer.NOT_PROVEN, Code.WAIT_TIMED_OUT).isEmpty()) {
      links.stream()
          .filter(link -> !link.isProven())
          .findFirst()
          .ifPresent(link -> findings.add(Answer.NOT_PROVEN, describe(link), alone));
    }
  }

  private static Refusal describe(Link link) {
    return new Refusal(
        Code.VERIFICATION_FAILED,
        FailedObservation.about(
            link.host(),
            link.evidence().stream()
                .findFirst()
                .orElse(
                    "the state of %s is '%s'."
                        .formatted(
                            DiagnosisText.words(link.part()), DiagnosisText.words(link.state())))),
        DIAGNOSE);
  }
}
