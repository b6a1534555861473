package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.LogLine;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.setup.NamedFiles;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Whether etcd would start now. A running process proves only the program, settings and files that
 * it has started with. The check and the plan of a restore share this trial. Changes nothing.
 *
 * <p>A start surely fails if etcd's user cannot use a file or folder, the program rejects a flag or
 * variable, a key does not match its certificate, or the program is older than the data. etcd 3.5
 * and older do start on a newer snapshot, so that is only a warning.
 *
 * <p>Any other change of program, user, flags, variables, unit or named files is unproven. So is a
 * renewed certificate with a wrong authority, name or usage, and a missing file that a script or
 * {@code ExecStartPre} could still make. A file counts as changed if it was modified after etcd's
 * start.
 *
 * @param obstacles what surely ends a start
 * @param unproven the differences that only a start can judge
 * @param version of the program that would start; empty if it is unknown
 * @param lastWords the fatal line of a stopped etcd, unless new data cures that. The trial misses
 *     what etcd validates only after it has handled {@code --version} (server/etcdmain/config.go)
 */
public record StartTrial(
    List<Refusal> obstacles, List<Refusal> unproven, String version, Optional<String> lastWords) {
  public static final StartTrial NONE = new StartTrial(List.of(), List.of(), "", Optional.empty());

  public static StartTrial ofUnit(RemoteHost host, HostInventory known, String unit) {
    HostSurvey survey = HostSurvey.readEtcd(host, known, Optional.of(unit));
    Installation found = survey.of(Component.ETCD);
    Supplier<Optional<RecentRuns>> runs =
        Concurrently.supply(() ->
            Reading.of(() -> readIfStopped(host, found))
                .orNote("how etcd has last ended on " + labelOf(host)));
    return of(host, survey, found).after(runs.get().orElse(RecentRuns.NONE));
  }

  /** Tries a manifest, which is in the kubelet's folder, or else at the path {@code aside}. */
  public static StartTrial ofPod(
      RemoteHost host, HostInventory known, PodManifest manifest, String aside) {
    HostSurvey survey = HostSurvey.readEtcd(host, known, Optional.empty());
    Installation found = survey.of(Component.ETCD);
    if (found.pod().filter(pod -> pod.manifest().equals(manifest)).isEmpty()) {
      return of(
          host,
          survey,
          new Installation(
              Component.ETCD,
              new Definition.Pod(aside, manifest),
              Optional.empty(),
              Optional.empty()));
    }
    StartTrial tried = of(host, survey, found);
    // The program of a stopped pod cannot be asked, but the kubelet may have tried this manifest.
    RecentRuns runs = readIfStopped(host, found);
    return StageRules.hasRejectedSetting(runs)
            && runs.lastWords().contains("flag")
            && tried.obstacles.isEmpty()
        ? new StartTrial(
            List.of(
                refusal(
                    host,
                    new Mismatch(
                        "It has last ended with: \"%s\".".formatted(runs.lastWords()),
                        "Correct that setting in %s.".formatted(found.definition().place())))),
            List.of(),
            tried.version,
            Optional.empty())
        : tried.after(runs);
  }

  private static RecentRuns readIfStopped(RemoteHost host, Installation etcd) {
    return etcd.runs() ? RecentRuns.NONE : RecentRuns.read(host, etcd, Optional.empty());
  }

  private StartTrial after(RecentRuns runs) {
    return new StartTrial(obstacles, unproven, version, runs.findFatal().map(LogLine::message));
  }

  static StartTrial of(RemoteHost host, HostSurvey survey, Installation etcd) {
    if (etcd.definition().start().isEmpty()) {
      return NONE;
    }
    NextStart next =
        new NextStart(
            etcd,
            ProgramSettings.read(host, etcd.definition().start().get()),
            etcd.unit().map(unit -> survey.environmentFiles(unit.name())).orElse(List.of()));
    StartDifferences found = new StartDifferences(next, next.tryOn(host));
    boolean renewed =
        NamedFiles.of(next.effective()).stream()
            .filter(StartDifferences::isOfPair)
            .anyMatch(file -> found.hasChanged(file.onHost()));
    boolean usesTls = NamedFiles.of(next.effective()).stream().anyMatch(next::isVital);
    CertificateTrial certificates = new CertificateTrial(host, survey.now());
    if (usesTls
        && found.obstacles.isEmpty()
        && (renewed || !found.doubts.isEmpty() || !etcd.runs())) {
      found.obstacles.addAll(certificates.tryPairs(next.effective()));
    }
    if (renewed && found.obstacles.isEmpty()) {
      found.doubts.addAll(certificates.doubtRenewed(next.effective()));
    }
    return new StartTrial(
        found.obstacles.stream().map(one -> refusal(host, one)).toList(),
        found.doubts.isEmpty()
            ? List.of()
            : List.of(
                new Refusal(
                    Code.ETCD_CONFIG_UNSUPPORTED,
                    "etcd on %s may not start again. %s"
                        .formatted(labelOf(host), String.join(" ", found.doubts)),
                    "Undo what you do not want. Once no obstacle is left, restart etcd there, on one master at a time.")),
        found.version(),
        Optional.empty());
  }

  private static Refusal refusal(RemoteHost host, Mismatch why) {
    return new Refusal(
        Code.ETCD_CONFIG_UNSUPPORTED,
        "etcd on %s would not start again: %s".formatted(labelOf(host), why.found()),
        why.cure());
  }
}
