package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.HostPath;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The settings with which the SDK cannot restore or join an etcd, as a unit or as a static pod:
 * pure functions of the settings that etcd will start with.
 *
 * @param source the unit or manifest with its host, as the subject of a sentence
 */
public record SettingRules(String host, String source, EtcdSettings settings) {
  /** They cannot stand beside a list of members. */
  private static final List<String> DISCOVERY =
      List.of("discovery", "discovery-srv", "discovery-endpoints");

  /**
   * {@return the refusals of a restore or a join}
   *
   * @param moveLog gives the advice for a log in that folder outside the data directory
   */
  public List<Refusal> refusals(String memberName, UnaryOperator<String> moveLog) {
    List<Refusal> refusals = new ArrayList<>();
    if (settings.isOn("force-new-cluster")) {
      refusals.add(set("force-new-cluster"));
    }
    settings
        .value("wal-dir")
        .filter(folder -> !HostPath.isSame(folder, settings.dataDirectory() + DataFiles.USUAL_LOG))
        .map(folder ->
            unsupported(
                "etcd on %s keeps its write-ahead log in %s, outside the data directory (wal-dir)."
                    .formatted(host, folder),
                moveLog.apply(folder)))
        .ifPresent(refusals::add);
    if (!settings.memberName().equals(memberName)) {
      refusals.add(
          new Refusal(
              Code.MEMBER_MISMATCH,
              "etcd on %s is called '%s', not '%s'."
                  .formatted(host, settings.memberName(), memberName),
              "Check that this is the right host and the right name."));
    }
    return refusals;
  }

  /** {@return the further refusals of a join} */
  public List<Refusal> joinRefusals() {
    return DISCOVERY.stream()
        .filter(flag -> settings.value(flag).isPresent())
        .map(this::set)
        .toList();
  }

  /** {@return the further refusals for etcd 3.4 and newer} */
  public List<Refusal> repeatedRefusals() {
    return settings.repeated().stream()
        .map(flag ->
            unsupported(
                "%s sets %s as a flag and as a variable, so etcd does not start."
                    .formatted(source, flag),
                "Remove the variable, then plan again."))
        .toList();
  }

  private Refusal set(String flag) {
    return unsupported(
        "%s starts etcd with the setting %s.".formatted(source, flag),
        "Remove this setting, then plan again.");
  }

  private static Refusal unsupported(String found, String next) {
    return new Refusal(Code.ETCD_CONFIG_UNSUPPORTED, found, next);
  }
}
