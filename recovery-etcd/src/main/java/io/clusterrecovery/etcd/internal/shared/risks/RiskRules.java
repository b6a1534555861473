package io.clusterrecovery.etcd.internal.shared.risks;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what going back in time puts at risk: pure functions of two states. */
public final class RiskRules {
  private RiskRules() {}

  /**
   * {@return the risks, by type and name}
   *
   * @param then the state that is restored
   * @param newer the state that is given up, with at least the {@link #compared} resources
   */
  public static List<Risk> find(ClusterState then, Optional<ClusterState> newer) {
    return Stream.of(
            new ErasureRules(then, newer).find(),
            newer.stream().flatMap(now -> new MountRules(then, now).find()),
            MachineRules.find(then, newer),
            newer.stream().flatMap(now -> new AccessRules(then, now).find()))
        .flatMap(some -> some)
        .sorted(Comparator.comparing(Risk::type))
        .toList();
  }

  /** {@return the resources that the rules read of the newer state} Pods and Nodes can be many. */
  public static Set<Resource> compared(ClusterState then) {
    Set<Resource> all = EnumSet.of(Resource.NAMESPACE, Resource.ATTACHMENT);
    all.addAll(AccessRules.GRANTS);
    if (!then.all(Resource.VOLUME).isEmpty() || !then.all(Resource.CLAIM).isEmpty()) {
      all.addAll(List.of(Resource.VOLUME, Resource.CLAIM, Resource.POD));
    }
    Resource.STORAGE.stream()
        .filter(storage -> !then.all(storage).isEmpty())
        .forEach(storage -> all.addAll(List.of(storage, storage.holder())));
    all.addAll(MachineRules.compared(then));
    return all;
  }

  /** {@return whether the rules read the value of a Secret that has taken this one's name} */
  public static boolean comparesSecret(ObjectRef secret, ClusterState then) {
    return then.find(secret)
        .filter(old -> AccessRules.grants(old) && !old.isUnreadable())
        .isPresent();
  }

  /** {@return whether it has disks, or a controller that ends machines} */
  public static boolean hasAnythingToDestroy(ClusterState then) {
    return Resource.STORAGE.stream().anyMatch(storage -> !then.all(storage).isEmpty())
        || !MachineRules.compared(then).isEmpty();
  }

  /** {@return the volumes whose claims are gone or being deleted, and that have a new one since} */
  public static List<Rebinding> findRebindings(ClusterState then, ClusterState newer) {
    return new ErasureRules(then, Optional.of(newer)).findRebindings();
  }

  /** A volume, the UID of the claim that the older state gives it, and its newer claim. */
  public record Rebinding(ObjectRef volume, String formerUid, ObjectRef claim) {}

  /** {@return the UID of an object; empty if it is absent or unreadable} */
  public static String uidOf(ObjectRef object, ClusterState state) {
    return state.find(object).map(Item::uid).orElse("");
  }
}
