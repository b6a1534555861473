package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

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
 *
 * @param others the obstacles of all that {@link StartTrial} does not try
 */
public record RestartTrial(StartTrial etcd, List<Refusal> others) {
  public static final RestartTrial NONE = new RestartTrial(StartTrial.NONE, List.of());

  public List<Refusal> obstacles() {
    return Stream.concat(etcd.obstacles().stream(), others.stream()).toList();
  }

  /**
   * {@return what a restart of the host's control plane would stumble over}
   *
   * @param etcdUnit the member's unit, if etcd runs under systemd
   */
  public static RestartTrial of(RemoteHost host, Optional<String> etcdUnit) {
    HostSurvey survey = HostSurvey.read(host, etcdUnit);
    Installation etcd = survey.of(Component.ETCD);
    // An operator's pod computes etcd's settings in a script, and its restore starts another pod.
    boolean comparable = etcd.runs() && (etcd.unit().isPresent() || etcd.startsDirectly());
    List<Refusal> others =
        Stream.of(Component.values())
            .filter(one -> one != Component.RUNTIME && !(one == Component.ETCD && comparable))
            .map(survey::of)
            .filter(Installation::runs)
            .flatMap(one ->
                tryOut(host, survey, one).stream()
                    .map(wrong ->
                        new Refusal(
                            Code.FILE_UNREADABLE,
                            "%s on %s would not start again: %s"
                                .formatted(one.name(), labelOf(host), wrong.found()),
                            wrong.cure())))
            .toList();
    return new RestartTrial(
        comparable ? StartTrial.of(host, survey, etcd) : StartTrial.NONE, others);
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
    List<Mismatch> found =
        files.check(MentionedPaths.read(host, files.paths().distinct().toList()));
    return found.isEmpty() && installed.component() == Component.ETCD
        ? new CertificateTrial(host, survey.now()).tryPairs(settings.get())
        : found;
  }
}
