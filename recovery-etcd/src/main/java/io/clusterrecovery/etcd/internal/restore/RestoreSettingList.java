package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.members.LostHost;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.SettingList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The settings of a restore that an approval covers. */
public final class RestoreSettingList {
  private RestoreSettingList() {}

  /** The plan itself identifies the snapshot, whose path may differ in the next process. */
  public static SettingList of(RestoreSettings settings, ControllerHoldPolicy hold) {
    RestoreSettings.Others others = settings.others();
    RestoreSettings.Tuning tuning = settings.tuning();
    RestoreKind kind = settings.kind();
    return new SettingList()
        .add("member", settings.memberName() + " at " + settings.peerUrl())
        .addCode("method", settings.method())
        .addIf(kind.databaseCopy(), "fromDatabaseCopy")
        .addIf(kind.damageRequired(), "requireDamage")
        .addIf(kind.emptyHost(), "onEmptyHost")
        .addIfSet("keepClusterOf", kind.keep())
        .addAll("lost", others.lost())
        .addAll("lostHost", entries(others.lostHosts(), RestoreSettingList::describe))
        .addAll("acceptUncheckedHost", others.unchecked())
        .addAll("memberHost", entries(others.memberHosts(), RemoteHost::name))
        .addAll("memberAt", entries(others.witnesses().hosts(), Master::address))
        .addAll("foreignHost", others.foreign())
        .addAll("apiHost", settings.apiHosts().stream().map(RemoteHost::name).toList())
        .addIfSet("witnesses", Optional.of(others.witnesses().all().size()).filter(n -> n > 0))
        .addIf(others.witnessRequired(), "requireWitness")
        // A resume adds that one, when it is told to release the controllers.
        .addAll(
            "overrides",
            settings.overrides().flags().stream()
                .filter(flag -> flag != Setting.RISKS_OF_OLDER_STATE)
                .toList())
        .addIfSet("acceptSnapshotAge", settings.overrides().acceptedAge())
        .addIfSet(
            "lastKnownResourceVersion", Optional.of(tuning.lastKnownRevision()).filter(n -> n > 0))
        .add("oldMembersWatch", tuning.oldMembersWatch().toMillis() + " ms")
        .addIf(hold == ControllerHoldPolicy.ALWAYS, "holdControllers");
  }

  private static String describe(LostHost lost) {
    return lost.host().name() + (lost.uncheckedAccepted() ? " (may stay unchecked)" : "");
  }

  private static <V> List<String> entries(Map<String, V> byMember, Function<V, String> words) {
    return byMember.entrySet().stream()
        .map(one -> one.getKey() + " at " + words.apply(one.getValue()))
        .toList();
  }
}
