package io.clusterrecovery.etcd.internal.platform.systemd;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.HostPath;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.etcd.internal.setup.JoinSettings;
import io.clusterrecovery.etcd.internal.setup.SettingRules;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The requirements for a systemd unit with which etcd is restored or started: a pure function of
 * what was seen.
 */
final class EtcdUnitRules {

  private EtcdUnitRules() {}

  static List<Refusal> refusals(String host, EtcdUnit unit, String memberName) {
    if (!unit.exists()) {
      return List.of(
          unsupported(
              "%s has no unit '%s' (%s).".formatted(host, unit.name(), unit.unit().loadState()),
              "Name the unit that runs etcd there with %s.".formatted(Setting.UNIT)));
    }
    Optional<Refusal> unreadable = unreadable(host, unit);
    if (unreadable.isPresent()) {
      return List.of(unreadable.get());
    }
    List<Refusal> refusals =
        new ArrayList<>(rules(host, unit).refusals(memberName, folder -> moveLog(folder, unit)));
    unit.dataDirectory()
        .ifPresentOrElse(
            folder -> refusals.addAll(bindRefusals(host, unit, folder)),
            () ->
                refusals.add(
                    unsupported(
                        "Unit '%s' on %s gives etcd a data directory that is not an absolute path."
                            .formatted(unit.name(), host),
                        "Set an absolute path there, restart etcd, and plan again.")));

    return List.copyOf(refusals);
  }

  /** Refuses the further settings that conflict with a join by a list of members. */
  static List<Refusal> joinRefusals(String host, EtcdUnit unit) {
    if (!unit.exists() || unreadable(host, unit).isPresent()) {
      return List.of();
    }
    List<Refusal> refusals = new ArrayList<>(rules(host, unit).joinRefusals());
    if (!JoinSettings.isPossible(unit)) {
      refusals.add(
          unsupported(
              "Unit '%s' on %s starts etcd in the middle of a shell command, so the SDK cannot add flags."
                  .formatted(unit.name(), host),
              "Make etcd the last program of the command, then plan again."));
    }
    return List.copyOf(refusals);
  }

  /** Why the settings that etcd starts with are not known. */
  static Optional<Refusal> unreadable(String host, EtcdUnit unit) {
    String program = unit.command().program();
    return switch (unit.command().kind()) {
      case CONTAINER ->
          Optional.of(
              unsupported(
                  "Unit '%s' on %s runs etcd in a container (%s). The SDK cannot change its settings or replace its data there."
                      .formatted(unit.name(), host, program),
                  "Let the unit run the etcd program itself with the same data directory. In"
                      + " kubespray, this is 'etcd_deployment_type: host'."));
      case SCRIPT ->
          Optional.of(
              unsupported(
                  "Unit '%s' on %s starts etcd by the script %s, which sets flags of its own."
                      .formatted(unit.name(), host, program),
                  "Move these flags to the unit's ExecStart, or to ETCD_ variables in its"
                      + " environment file."));
      case UNIT -> unit.isReadable() ? unclear(host, unit) : Optional.of(noFile(host, unit));
    };
  }

  private static Optional<Refusal> unclear(String host, EtcdUnit unit) {
    return unit.unclear().stream()
        .findFirst()
        .map(flag ->
            unsupported(
                "Unit '%s' on %s gives etcd the flag --%s with a value that only the shell knows: %s."
                    .formatted(unit.name(), host, flag, unit.command().flags().get(flag)),
                "Write the value itself there, then plan again."));
  }

  private static Refusal noFile(String host, EtcdUnit unit) {
    return unsupported(
        "Unit '%s' on %s starts etcd with the configuration file %s, which does not exist or is not YAML."
            .formatted(unit.name(), host, unit.configFile().orElse("")),
        "Correct the file, then plan again.");
  }

  private static String moveLog(String folder, EtcdUnit unit) {
    return "Stop etcd and run 'ln -sT %s %s'. Remove the setting wal-dir, start etcd, and plan again."
        .formatted(
            HostPath.quoted(folder),
            HostPath.quoted(unit.dataDirectory().orElse("DATA") + DataFiles.USUAL_LOG));
  }

  /** Data that only etcd sees in its data directory is not what a restore finds and moves there. */
  private static List<Refusal> bindRefusals(String host, EtcdUnit unit, String dataDirectory) {
    return unit.unit().binds().stream()
        .map(bind -> bind.split(":", -1))
        .filter(bind -> bind.length > 1 && !bind[0].equals(bind[1]))
        .filter(
            bind -> HostPath.isIn(dataDirectory, bind[1]) || HostPath.isIn(bind[1], dataDirectory))
        .map(bind ->
            unsupported(
                "Unit '%s' on %s mounts %s at %s with BindPaths, so only etcd sees the data there."
                    .formatted(unit.name(), host, bind[0], bind[1]),
                "Stop etcd, move the content to %s, remove BindPaths from the unit, and plan again."
                    .formatted(bind[1])))
        .toList();
  }

  static SettingRules rules(String host, EtcdUnit unit) {
    return new SettingRules(host, "Unit '%s' on %s".formatted(unit.name(), host), unit.settings());
  }

  private static Refusal unsupported(String found, String next) {
    return new Refusal(Code.ETCD_CONFIG_UNSUPPORTED, found, next);
  }
}
