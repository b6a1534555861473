package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.host.HostCopy;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ToolOfRunningEtcd;
import java.util.ArrayList;
import java.util.List;

/** What the restore of a copy of the database needs beyond that of a snapshot. */
public final class DatabaseCopyRules {
  private DatabaseCopyRules() {}

  /**
   * {@return what speaks against a copy} It is made after etcd has stopped, and is checked on this
   * machine.
   *
   * @param ofSnapshot the method's plan for a snapshot of the database's size
   */
  public static List<Refusal> findObstacles(String host, Plan ofSnapshot, long size) {
    List<Refusal> obstacles = new ArrayList<>();
    if (ofSnapshot.has(ToolOfRunningEtcd.class)) {
      obstacles.add(
          new Refusal(
              Code.TOOL_MISSING,
              "On %s, the SDK finds a restore tool only in the running etcd, which must stop before its database is copied."
                  .formatted(host),
              "Give an etcdutl of the same version as etcd with %s.".formatted(Setting.TOOLS)));
    }
    HostCopy.findLackOfRoom(size).ifPresent(obstacles::add);
    return obstacles;
  }
}
