package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.MemberName;
import java.util.List;
import java.util.Set;

/** The advice for a platform on which the SDK only restores snapshots: pure functions. */
final class SnapshotOnlyRules {
  private static final Set<Advice.Action> OF_MEMBERS =
      Set.of(Advice.Action.ADD, Advice.Action.REPLACE, Advice.Action.REMOVE);

  private SnapshotOnlyRules() {}

  /** {@return the diagnosis without the commands that change members, which would be refused} */
  static EtcdDiagnosis adapt(EtcdDiagnosis found) {
    return new EtcdDiagnosis(
        found.situation(),
        found.summary(),
        found.members(),
        found.causes(),
        found.advice().stream()
            .map(one -> OF_MEMBERS.contains(one.action()) ? byHand(one) : one)
            .toList(),
        found.snapshot());
  }

  private static Advice byHand(Advice usual) {
    return Advices.of(
        Advice.Action.CURE,
        "To replace %s, follow the platform's own procedure. Here, 'recover' adds members only after a restore."
            .formatted(MemberName.inWords(usual.hosts())),
        usual.hosts(),
        Advice.Need.REPAIR);
  }

  /** {@return a sentence on how to keep the data of the first of these members that answers} */
  static String adviseSaving(List<MemberLook> sound) {
    return sound.stream()
        .filter(look -> look.process().answers())
        .findFirst()
        .map(
            look ->
                " To keep all that %s has, take a new snapshot of it with 'recover save', and restore that one."
                    .formatted(look.name()))
        .orElse("");
  }
}
