package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Loss;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.memberdata.HostLog;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.storage.WalBacklog;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import java.util.Optional;

/**
 * The writes that a copy of the survivor's database leaves in its log.
 *
 * @param backlog empty if the log could not be read
 */
record LeftOutWrites(Optional<WalBacklog> backlog) {
  static LeftOutWrites read(RemoteHost survivor, SurvivorData own) {
    return new LeftOutWrites(
        own instanceof SurvivorData.Read read
            ? HostLog.findBacklog(survivor, read.directory(), read.data().consistentIndex())
            : Optional.empty());
  }

  /** The count can change while a person reads the plan, so it stays out of the fingerprint. */
  void tell(RestoreSettings settings, Plan.Builder plan) {
    String member = settings.memberName();
    plan.warn(
        "A copy of the database lacks the writes that are only in etcd's log, and any keys of its v2 API. It has no checksum, so damage inside a value stays unseen.");
    long writes = backlog.map(WalBacklog::writes).orElse(0L);
    boolean whole = backlog.filter(WalBacklog::whole).isPresent();
    if (writes > 0) {
      String text =
          "%s in the log of %s that its database lacks"
              .formatted(writes == 1 ? "1 write" : writes + " writes", member);
      new LossEntry("writes", Loss.Effect.UNKNOWN, writes, whole, text).addTo(plan);
      plan.add(new GrowingLoss(text));
    }
    if (!whole) {
      plan.add(
          RestoreLoss.unknown(
              "any writes that are only in the %s log of %s"
                  .formatted(backlog.isPresent() ? "unread part of the" : "unreadable", member)));
    } else if (writes == 0) {
      RestoreLoss.remark("nothing on %s: its database has each write of its log".formatted(member))
          .forEach(plan::add);
    } else {
      String danger =
          "If etcd can start on the data of %s, %s instead of %s: that keeps the writes in its log."
              .formatted(member, Setting.USE_OWN_DATA, Setting.DATABASE_COPY);
      settings.avoidableLoss(member, danger).addTo(plan);
    }
  }
}
