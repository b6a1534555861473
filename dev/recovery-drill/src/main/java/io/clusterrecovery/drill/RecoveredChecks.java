package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.LabHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The checks that hold for any lab after its recovery, whoever has recovered it. */
final class RecoveredChecks {
  private final DrillLab drill;
  private final DrillPlatform platform;
  private final LabTools tools;

  RecoveredChecks(DrillLab drill, DrillPlatform platform, LabTools tools) {
    this.drill = drill;
    this.platform = platform;
    this.tools = tools;
  }

  List<Check> all() {
    List<Check> checks = new ArrayList<>(etcd());
    checks.addAll(cluster(List.of()));
    checks.add(unlocked());
    return checks;
  }

  /** {@return the checks of etcd's members and content} */
  List<Check> etcd() {
    List<Check> checks =
        new ArrayList<>(new MemberChecks(drill, platform::memberName, tools).all());
    checks.add(Check.of("objects-digest-equal", this::objectsEqual));
    return checks;
  }

  /** {@return the checks of nodes, names and targets, and of what only this platform has} */
  List<Check> cluster(List<String> workers) {
    List<Check> checks = new ArrayList<>(new NodeChecks(drill, tools).all(workers));
    CloudChecks cloud = new CloudChecks(drill);
    if (platform.namesMembers()) {
      checks.add(cloud.names());
    }
    checks.addAll(platform.checks(drill, tools));
    checks.addAll(cloud.targets());
    return checks;
  }

  /** A run that has ended well gives its locks back, also those that a killed process has taken. */
  Check unlocked() {
    return Check.of("hosts-unlocked", this::locks);
  }

  private Check locks() {
    List<String> locked =
        drill.members().stream()
            .filter(host -> host.run("test", "-e", "/var/lib/cluster-recovery/lock").ok())
            .map(LabHost::name)
            .toList();
    return Check.equal("hosts-unlocked", List.of(), locked);
  }

  private Check objectsEqual() {
    List<String> wrong = new ArrayList<>();
    for (LabHost host : drill.members()) {
      Map<String, String> found =
          DrillObjects.digests(tools.etcdctl(List.of(host)), DrillLab.EARLY);
      if (!found.equals(drill.digests())) {
        wrong.add(host.name() + " has " + differing(found) + " that differ or are missing");
      }
    }
    return new Check(
        "objects-digest-equal",
        wrong.isEmpty(),
        wrong.isEmpty()
            ? "content of all %d objects, on 3 members".formatted(drill.digests().size())
            : String.join("; ", wrong));
  }

  private long differing(Map<String, String> found) {
    return drill.digests().entrySet().stream()
        .filter(e -> !e.getValue().equals(found.get(e.getKey())))
        .count();
  }
}
