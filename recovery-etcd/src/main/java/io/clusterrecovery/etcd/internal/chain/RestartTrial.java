package io.clusterrecovery.etcd.internal.chain;

import static io.clusterrecovery.internal.shared.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds components that run, and would not start again: a process keeps what it has read at its
 * start. Changes nothing.
 */
public final class RestartTrial {
  private RestartTrial() {}

  /**
   * {@return what a restart of the host's control plane would stumble over}
   *
   * @param etcdUnit the member's unit, if etcd runs under systemd
   */
  public static List<Refusal> findObstacles(RemoteHost host, Optional<String> etcdUnit) {
    HostSurvey survey = HostSurvey.read(host, etcdUnit);
    return Stream.of(Component.values())
        .filter(one -> one != Component.RUNTIME)
        .map(survey::of)
        .filter(Installation::runs)
        .flatMap(
            one ->
                tryOut(host, survey, one).stream()
                    .map(
                        wrong ->
                            new Refusal(
                                Code.FILE_UNREADABLE,
                                "%s on %s would not start again: %s"
                                    .formatted(one.name(), labelOf(host), wrong.found()),
                                wrong.cure())))
        .toList();
  }

  /** Of private keys, it reads only those of etcd, as each diagnosis does. */
  private static List<Mismatch> tryOut(RemoteHost host, HostSurvey survey, Installation installed) {
    if (installed.definition() instanceof Definition.Invalid invalid) {
      return List.of(new Mismatch(invalid.why(), invalid.cure()));
    }
    Optional<ProgramSettings> settings =
        new SettingsTrial(host, survey).settingsOf(installed.component());
    if (settings.isEmpty()) {
      return List.of();
    }
    FileRules files = new FileRules(installed, settings.get());
    List<Mismatch> found = files.check(NamedThings.read(host, files.paths().distinct().toList()));
    return found.isEmpty() && installed.component() == Component.ETCD
        ? new CertificateTrial(host, survey.now()).tryPairs(settings.get())
        : found;
  }
}
