package io.clusterrecovery.drill;

import io.clusterrecovery.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** All checks after a drill: what was recovered, and whether the plan had told it. */
final class DrillChecks {

  private final DrillLab drill;
  private final DrillOptions options;
  private final PlannedRestore planned;
  private final boolean typed;
  private final List<String> workers;
  private final LabTools tools;

  DrillChecks(
      DrillLab drill,
      DrillOptions options,
      PlannedRestore planned,
      boolean typed,
      List<String> workers) {
    this.workers = workers;
    this.typed = typed;
    this.options = options;
    this.planned = planned;
    this.drill = drill;
    this.tools = new LabTools(drill.lab());
  }

  List<Check> all(
      HostTraces traces, SteadyWriter writer, Supplier<Plan> restoreAgain, List<String> tasks) {
    RecoveredChecks recovered = new RecoveredChecks(drill, options.platform().parts(), tools);
    List<Check> checks = new ArrayList<>(recovered.etcd());
    checks.add(
        switch (options.source()) {
          case SNAPSHOT -> Check.of("after-snapshot-absent", this::lateObjectsAbsent);
          case OWN_DATA -> Check.of("after-snapshot-present", this::lateObjectsPresent);
        });
    checks.add(
        Check.of(
            SteadyWriter.CHECK,
            () -> writer.check(options.source(), tools.etcdctl(List.of(drill.survivor())))));
    checks.add(Check.of("restored-once", () -> PlannedRestore.restoredOnce(restoreAgain.get())));
    checks.addAll(recovered.cluster(workers));
    checks.add(Check.of("hosts-clean", traces::check));
    checks.add(recovered.unlocked());
    checks.add(Check.of("remaining-tasks", () -> LeftTasks.check(reallyLeft(tasks), tasks)));
    return checks;
  }

  /** The other checks prove that members, nodes, records and targets need no more work. */
  private List<String> reallyLeft(List<String> printed) {
    DrillPlatform platform = options.platform().parts();
    if (typed && platform.addsMastersLater()) {
      return List.of(LeftTasks.SITE_FILE);
    }
    List<String> left = new ArrayList<>(platform.tasks(options.source()));
    String answer = tools.etcdctl(List.of(drill.survivor())).run("get", "/none", "-w", "json");
    if (!platform.hasBumped(DrillObjects.parse(answer).at("/header/revision").asLong())) {
      left.add(LeftTasks.RESTART_WATCHERS);
    }
    left.add(LeftTasks.wiping(DrillLab.LOST.stream().map(platform::memberName).toList()));
    if (typed) {
      left.add(LeftTasks.SITE_FILE);
    } else {
      left.addAll(platform.tasksOnSite());
    }

    if (options.begunBy() != null && !EarlierJars.haveTaskSubjects(options.begunBy())) {
      // Without its subjects, this task stays even if new members have taken the lost ones' URLs.
      left.add(LeftTasks.LOST_ETCD_SERVERS);
      // The first release has stored no tasks for the steps that it has done.
      left.removeIf(start -> printed.stream().noneMatch(task -> task.startsWith(start)));
    }
    return List.copyOf(left);
  }

  /** The objects from after the snapshot are gone, and the plan had said so by kind and name. */
  private Check lateObjectsAbsent() {
    Set<String> announced = planned.lostConfigMaps();
    Set<String> written = PlannedRestore.asPlanned(drill.late());
    long late = lateObjects();
    Set<String> unannounced = new TreeSet<>(written);
    unannounced.removeAll(announced);
    Set<String> wrongly = new TreeSet<>(announced);
    wrongly.removeAll(written);
    boolean ok = late == 0 && unannounced.isEmpty() && wrongly.isEmpty();
    return new Check(
        "after-snapshot-absent",
        ok,
        ok
            ? "none there; the plan had named all " + written.size()
            : "%d of %d there; of %d written, not in the plan %s, in the plan besides %s"
                .formatted(late, DrillLab.LATE_OBJECTS, written.size(), unannounced, wrongly));
  }

  private Check lateObjectsPresent() {
    return Check.equal("after-snapshot-present", (long) DrillLab.LATE_OBJECTS, lateObjects());
  }

  private long lateObjects() {
    String names =
        tools
            .kubectl()
            .run("get", "configmaps", "-n", DrillObjects.NAMESPACE, "-o", "name", "--chunk-size=0");
    return names.lines().filter(n -> n.contains("/" + DrillLab.LATE + "-")).count();
  }
}
