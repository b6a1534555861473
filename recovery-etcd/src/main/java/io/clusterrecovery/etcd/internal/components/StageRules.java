package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.etcd.internal.host.LogLine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stages of every component: defined, started, staying up, ready. A pure function that names
 * the first stage that fails.
 *
 * <p>A component counts as starting if it, or a server that it needs, began within the last minute;
 * an API server within two. One that is not ready is quoted with its most repeated error of the
 * last five minutes. Errors from its server's start do not count. A Node's condition, a failed
 * check of a KMS plugin, and systemd's result come before any log.
 *
 * @param proof the result of the component's probe
 * @param clues what the host knows about the things that its errors name; they decide nothing
 * @param newerFiles the credentials that have changed since its process began
 * @param serverStarted when the component that it is a client of began on this host
 */
record StageRules(
    Installation installed,
    Link proof,
    RecentRuns runs,
    List<Mismatch> mismatches,
    List<Mismatch> clues,
    List<String> newerFiles,
    Instant serverStarted,
    Instant now) {
  /** A process that has lived this long is not in a quick loop of crashes. */
  static final Duration STEADY = Duration.ofSeconds(15);

  private static final Duration RECENT = Duration.ofMinutes(5);
  private static final Duration LASTING = Duration.ofMinutes(2);
  private static final int LOOP = 3;

  /** Components end with such words while the etcd or API server that they need is away. */
  private static final Pattern SERVER_AWAY =
      Pattern.compile(
          "(?i)leader ?election lost|failed to renew lease|connection refused|deadline exceeded|timed out|timeout|stopped leading"
              + "|connection reset|: EOF|unable to handle the request|apiserver not ready");

  private static final Pattern REJECTED =
      Pattern.compile(
          "Unauthorized|provide credentials|certificate has expired|expired certificate|can only access node lease");

  /**
   * The API server's errors for data that it has no key for (pkg/storage/value in
   * k8s.io/apiserver).
   */
  private static final Pattern UNDECRYPTED =
      Pattern.compile(
          "identity transformer tried to read encrypted data|no matching (prefix|key) (was )?found");

  private static final Pattern WRONG_SETTING =
      Pattern.compile(
          "unknown (shorthand )?flag|flag provided but not|invalid (value|argument)|conflicting environment|failed to verify flags|error verifying flags");

  StageRules with(List<Mismatch> found) {
    return new StageRules(
        installed, proof, runs, mismatches, found, newerFiles, serverStarted, now);
  }

  /** {@return whether its last run has ended for a reason of its own} */
  static boolean hasCrashed(Installation installed, RecentRuns runs) {
    return runs.end().isPresent()
        && (installed.component() == Component.ETCD
            || !SERVER_AWAY.matcher(runs.lastWords()).find());
  }

  static boolean hasRejectedSetting(RecentRuns runs) {
    return WRONG_SETTING.matcher(runs.lastWords()).find();
  }

  Verdict decide() {
    if (installed.definition() instanceof Definition.Invalid invalid) {
      return undefined(
          "%s cannot start: %s".formatted(installed.name(), invalid.why()),
          invalid.cure(),
          Verdict.Basis.SETUP);
    }
    if (installed.definition() instanceof Definition.Absent absent && !installed.runs()) {
      return undefined(
          "%s cannot start: %s is missing.".formatted(installed.name(), absent.place()),
          "Put %s back. If you copy it from another master, give it this host's names, addresses and folders."
              .formatted(absent.place()),
          Verdict.Basis.ABSENT);
    }
    if (!installed.runs()) {
      return withoutProcess();
    }
    if (proof.part() == Part.API_SERVER && proof.state() == State.STARTING) {
      return Verdict.of(proof);
    }
    if (isProven()) {
      return isBetweenCrashes() ? crashing() : Verdict.of(proof);
    }
    return isYoung() && runs.end().isPresent() && !isCatchingUp() && !hasMissedServer()
        ? crashing()
        : notReady();
  }

  /** A lease proves nothing of a process that began after its last renewal. */
  static boolean proves(Link proof, Installation installed) {
    return proof.isProven() && proof.renewed().filter(installed::hasStartedAfter).isEmpty();
  }

  private boolean isProven() {
    return proves(proof, installed);
  }

  private boolean isYoung() {
    return installed.hasStartedAfter(now.minus(installed.component().startLimit));
  }

  /** The kubelet has no probe of its own, so each of its ends counts. */
  private boolean isBetweenCrashes() {
    if (runs.end().isEmpty() || !installed.hasStartedAfter(now.minus(STEADY))) {
      return false;
    }
    return proof.part() == Part.KUBELET
        ? runs.restarts() > 0 && !runs.end().get().isKill()
        : !mismatches.isEmpty() || (runs.restarts() >= LOOP && runs.end().get().isKill());
  }

  /** {@return whether it has ended only because its server was away} */
  private boolean hasMissedServer() {
    return mismatches.isEmpty()
        && proof.part() != Part.KUBELET
        && installed.component().server().isPresent()
        && (SERVER_AWAY.matcher(runs.lastWords()).find() || hasEndedBeforeItsServer());
  }

  /** Such a run has not met the server that works now. */
  private boolean hasEndedBeforeItsServer() {
    return runs.end().filter(end -> !end.isKill() && end.at().isBefore(serverStarted)).isPresent()
        && !hasRejectedSetting(runs);
  }

  /** One end, or ends while its server was away, do not make a loop. */
  private boolean isCatchingUp() {
    Instant recently = now.minus(installed.component().startLimit);
    boolean once =
        runs.restarts() <= 1 && runs.end().filter(end -> end.at().isAfter(recently)).isPresent();
    boolean silent =
        mismatches.isEmpty()
            && runs.end().filter(RecentRuns.End::isKill).isPresent()
            && installed.runs();
    return (once && silent) || (hasMissedServer() && (once || serverStarted.isAfter(recently)));
  }

  private Verdict withoutProcess() {
    if (runs.obstacle().isPresent()) {
      return failed(
          State.NOT_STARTED,
          Verdict.Basis.SETUP,
          Stream.concat(
                  Stream.of(installed.name() + " does not start.", runs.obstacle().get()),
                  runs
                      .end()
                      .flatMap(RecentRuns.End::words)
                      .map(line -> "It has last ended with: " + quoted(line))
                      .stream())
              .toList());
    }
    Optional<Definition.Unit> stopped = installed.unit().filter(Definition.Unit::isStopped);
    if (stopped.isPresent()) {
      List<String> evidence = new ArrayList<>();
      evidence.add(
          "%s does not run: its unit %s.service is stopped."
              .formatted(installed.name(), stopped.get().name()));
      runs.skipped()
          .ifPresent(line -> evidence.add("At its last start, systemd said: " + quoted(line)));
      return mismatches.isEmpty()
          ? new Verdict(
              link(State.NOT_STARTED, evidence),
              Verdict.Basis.STOPPED,
              "Start %s.".formatted(installed.name()),
              List.of("systemctl", "start", stopped.get().name()))
          : failed(State.NOT_STARTED, Verdict.Basis.SETUP, evidence);
    }
    if (runs.end().isPresent()) {
      return isCatchingUp() ? starting(List.of()) : crashing();
    }
    List<String> evidence = new ArrayList<>();
    installed
        .pod()
        .ifPresent(pod ->
            evidence.add(
                "It has no process yet. %s names the image %s."
                    .formatted(pod.place(), pod.manifest().image())));
    LogErrors.last(LogErrors.between(runs.log(), runs.since(), Instant.MAX))
        .ifPresent(line -> evidence.add("Its last line is: " + quoted(line)));
    if (mismatches.isEmpty() && runs.since().isAfter(now.minus(installed.component().startLimit))) {
      return starting(evidence);
    }
    evidence.add(0, installed.name() + " does not start.");
    return failed(State.NOT_STARTED, Verdict.Basis.SYMPTOM, evidence);
  }

  private Verdict crashing() {
    RecentRuns.End end = runs.end().orElseThrow();
    List<String> evidence =
        List.of(
            installed.name()
                + (end.isKill() && runs.restarts() == 0 ? " was killed." : " crashes."),
            "It has %sended%s%s"
                .formatted(
                    runs.restarts() > 1
                        ? "had %s restarts, and last ".formatted(runs.restarts())
                        : "",
                    end.how().isEmpty() ? "" : " with " + end.how(),
                    end.words().map(line -> ": " + quoted(line)).orElse(".")));
    // "running with swap on is not supported" (pkg/kubelet/cm/container_manager_linux.go)
    if (runs.swap() && runs.lastWords().contains("swap on")) {
      return new Verdict(
          link(State.CRASHING, List.of("The kubelet refuses to run, because swap is on.")),
          Verdict.Basis.SWAP,
          "Turn swap off, and remove it from /etc/fstab.",
          List.of("swapoff", "-a"));
    }
    Optional<String> limit = installed.unit().flatMap(Definition.Unit::findCureOfResult);
    if (limit.isPresent() && mismatches.isEmpty()) {
      return Verdict.of(link(State.CRASHING, evidence).withCure(limit.get()));
    }
    if (end.isKill() && end.words().isEmpty() && mismatches.isEmpty()) {
      return new Verdict(
          link(State.CRASHING, evidence),
          Verdict.Basis.SYMPTOM,
          "Find out what kills %s. 'journalctl -k' shows whether the kernel does, for lack of memory."
              .formatted(installed.name()),
          List.of());
    }
    if (hasMissedServer() && !installed.runs() && installed.pod().isPresent()) {
      return new Verdict(
          link(State.CRASHING, evidence),
          Verdict.Basis.SYMPTOM,
          "%s has missed a server that works now. The kubelet tries again within five minutes, or at once if you restart it. If that does not help, read the log %s."
              .formatted(installed.name(), installed.log()),
          List.of("systemctl", "restart", "kubelet"));
    }
    if (hasMissedServer() && installed.unit().filter(Definition.Unit::hasFailed).isPresent()) {
      return new Verdict(
          link(State.CRASHING, evidence),
          Verdict.Basis.SYMPTOM,
          "%s has missed a server that works now, and systemd has given it up. Restart it."
              .formatted(installed.name()),
          installed.restart());
    }
    return failed(
        State.CRASHING,
        hasRejectedSetting(runs) ? Verdict.Basis.SETUP : Verdict.Basis.SYMPTOM,
        evidence);
  }

  private Verdict notReady() {
    if (!mismatches.isEmpty()) {
      return failed(
          State.NOT_READY,
          Verdict.Basis.SETUP,
          Stream.concat(
                  Stream.of(notReadyWords()),
                  proof.state() != State.UNKNOWN ? proof.evidence().stream() : Stream.empty())
              .toList());
    }
    List<LogLine> recent = recentLines();
    List<String> evidence = new ArrayList<>(proof.evidence());
    LogErrors.last(LogErrors.matching(recent, REJECTED))
        .filter(line ->
            proof.part() != Part.API_SERVER
                && proof.part() != Part.ETCD
                && !LogErrors.mostRepeated(recent).equals(Optional.of(line)))
        .ifPresent(line -> evidence.add("Its login fails: " + quoted(line)));
    LogErrors.mostRepeated(recent)
        // The API server logs each failed check, which the proof has named.
        .filter(line -> proof.evidence().isEmpty() || !line.text().contains("[-]"))
        .ifPresent(line ->
            evidence.add(
                "The most repeated error of %s is: %s".formatted(installed.name(), quoted(line))));
    // A new kubelet fetches its own certificate, and uses it without a restart
    // (pkg/kubelet/certificate/transport.go).
    boolean mayBeJoining = installed.component() == Component.KUBELET && isYoung();
    if (!newerFiles.isEmpty()
        && !mayBeJoining
        && !LogErrors.matching(recent, REJECTED).isEmpty()
        && proof.part() != Part.ETCD) {
      return withOldCredentials(evidence);
    }
    if (proof.part() == Part.API_SERVER && !LogErrors.matching(recent, UNDECRYPTED).isEmpty()) {
      return withoutKey(evidence);
    }
    // An API server denies its users until it has read their roles.
    if (proof.part() == Part.API_SERVER && installed.hasStartedAfter(now.minus(STEADY))) {
      return starting(evidence);
    }
    if (proof.state() == State.UNKNOWN) {
      clues.forEach(clue -> evidence.add(clue.found()));
      return new Verdict(link(State.UNKNOWN, evidence), Verdict.Basis.SYMPTOM, "", List.of());
    }
    // An etcd that says "no" has started.
    if ((isYoung() && proof.part() != Part.ETCD)
        || proof.isProven()
        || serverStarted.isAfter(now.minus(installed.component().startLimit))) {
      return starting(evidence);
    }
    evidence.add(0, notReadyWords());
    // A Node's condition or a failed check is of the present, and outweighs the log.
    if (proof.cure().isPresent()) {
      List<String> stated =
          Stream.concat(Stream.of(notReadyWords()), proof.evidence().stream()).toList();
      return Verdict.of(link(State.NOT_READY, stated).withCure(proof.cure().get()));
    }
    return failed(State.NOT_READY, Verdict.Basis.SYMPTOM, evidence);
  }

  private List<LogLine> recentLines() {
    Instant from =
        Collections.max(
            List.of(now.minus(RECENT), installed.started().orElse(Instant.EPOCH).plusSeconds(1)));
    return LogErrors.between(runs.log(), from, Instant.MAX).stream()
        .filter(line -> !isOfServersStart(line))
        .toList();
  }

  /** After a boot, each client has logged that its server was away, or had not read its roles. */
  private boolean isOfServersStart(LogLine line) {
    Duration start = installed.component().server().map(one -> one.startLimit).orElse(STEADY);
    return line.at().isBefore(serverStarted.plus(start))
        && (SERVER_AWAY.matcher(line.text()).find() || line.text().contains(" is forbidden: "));
  }

  private String notReadyWords() {

    return proof.part() == Part.NODE
        ? "kubelet runs, and its Node does not work."
        : installed.name() + " runs, and is not ready.";
  }

  private Verdict withOldCredentials(List<String> evidence) {
    evidence.add(0, notReadyWords());
    evidence.add("%s has changed since its start.".formatted(newerFiles.get(0)));

    return new Verdict(
        link(State.NOT_READY, evidence),
        Verdict.Basis.SETUP,
        "Restart %s, so that it reads its new credentials.".formatted(installed.name()),
        installed.restart());
  }

  /** Waiting never cures this, however young the process is. */
  private Verdict withoutKey(List<String> evidence) {
    evidence.add(0, installed.name() + " runs, and cannot decrypt objects in etcd.");
    return new Verdict(
        link(State.NOT_READY, evidence),
        Verdict.Basis.SETUP,
        "Give %s the flag --encryption-provider-config, and a file with each key that has encrypted those objects. Another master may have both, and so may a backup or the manifest from before an upgrade. It is defined in %s. Do not delete the objects."
            .formatted(installed.name(), installed.definition().place()),
        List.of());
  }

  private Verdict starting(List<String> more) {
    String first =
        proof.part() == Part.NODE
            ? "kubelet is still bringing its Node up."
            : installed.name() + " is starting.";
    return Verdict.of(
        link(State.STARTING, Stream.concat(Stream.of(first), more.stream()).toList()));
  }

  private Verdict undefined(String evidence, String cure, Verdict.Basis basis) {
    return new Verdict(link(State.UNDEFINED, List.of(evidence)), basis, cure, List.of());
  }

  private Verdict failed(State state, Verdict.Basis basis, List<String> evidence) {
    List<Mismatch> known = mismatches.isEmpty() ? clues : mismatches;
    boolean ofServer =
        !known.isEmpty() && known.stream().allMatch(one -> one.lack() == Verdict.Lack.SERVER);
    String definition =
        ofServer
            ? ""
            : " %s is defined in %s.".formatted(installed.name(), installed.definition().place());
    // The kubelet restarts a pod whose manifest has changed.
    if (!known.isEmpty()
        && !ofServer
        && installed.runs()
        && installed.unit().isPresent()
        && proof.part() != Part.ETCD) {
      definition += " Then restart it.";
    }
    // Only the rules for members may advise a start that brings etcd up.
    if (proof.part() != Part.ETCD
        && proof.part() != Part.KUBELET
        && installed.unit().filter(Definition.Unit::hasFailed).isPresent()) {
      definition += " systemd has given that unit up, so restart it afterwards.";
    }
    String cure =
        known.isEmpty()
            ? cureFromLogs(state)
            : known.stream().map(Mismatch::cure).distinct().collect(Collectors.joining(" "));
    return new Verdict(
        link(
            state,
            Stream.of(
                    evidence.stream(),
                    known.stream().map(Mismatch::found),
                    runs.ignoredSettings().stream())
                .flatMap(lines -> lines)
                .toList()),
        mismatches.isEmpty() ? withClues(basis) : Verdict.Basis.SETUP,
        cure + (installed.definition().start().isPresent() ? definition : ""),
        List.of(),
        known.stream().map(Mismatch::lack).sorted().findFirst().orElse(Verdict.Lack.OTHER),
        mismatches.isEmpty() && !hasLasted(state));
  }

  /** The age of the process does not tell: an old one can have failed a moment ago. */
  private boolean hasLasted(State state) {
    Instant before = now.minus(LASTING);
    return switch (state) {
      case CRASHING ->
          runs.restarts() >= LOOP
              || runs.end().filter(end -> end.at().isBefore(before)).isPresent()
              || installed.unit().filter(Definition.Unit::hasFailed).isPresent();
      case NOT_READY ->
          proof
              .renewed()
              .map(time -> time.isBefore(before))
              .orElseGet(() ->
                  LogErrors.mostRepeated(
                          recentLines().stream()
                              .filter(line -> line.at().isBefore(before))
                              .toList())
                      .isPresent());
      default -> true;
    };
  }

  private Verdict.Basis withClues(Verdict.Basis basis) {
    return basis == Verdict.Basis.SYMPTOM && !clues.isEmpty() ? Verdict.Basis.CLUE : basis;
  }

  private String cureFromLogs(State state) {
    if (state == State.NOT_STARTED && installed.unit().isPresent() && runs.obstacle().isPresent()) {
      return "Repair the units that it needs; 'systemctl status UNIT' shows their errors.";
    }
    // Only the rules for members may advise a start that brings etcd up.
    if (state == State.NOT_STARTED
        && installed.pod().isPresent()
        && runs.obstacle().isEmpty()
        && proof.part() != Part.ETCD) {
      return "The kubelet has not started its pod. Read why with 'journalctl -u kubelet'. If that has no new error, restart the kubelet.";
    }
    return "The SDK knows no cure for this. Read more %s%s."
        .formatted(
            installed.log(),
            state == State.NOT_STARTED && installed.pod().isPresent()
                ? " and with 'journalctl -u kubelet'"
                : "");
  }

  private Link link(State state, List<String> evidence) {
    return Link.of(proof.host(), proof.part(), state, evidence.toArray(String[]::new));
  }

  private static String quoted(LogLine line) {
    return "\"%s\"".formatted(line.message());
  }
}
