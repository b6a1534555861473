package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.etcd.internal.shared.risks.Risk;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.List;

/** The sentences for the risks of an older state: pure functions. */
final class RiskWords {
  static final int NAMED = 5;

  /** A task is a list to work through. */
  private static final int IN_A_TASK = 50;

  /** Held controllers scale nothing. A pod's token ends with the pod (pkg/serviceaccount). */
  private static final String STOP =
      "scale that controller to zero, and delete its pods with --force.";

  private RiskWords() {}

  /** {@return what would happen, without a full stop} */
  static String danger(Risk.Type type) {
    return switch (type) {
      case ERASED -> "The snapshot would let controllers erase disks that may still be needed";
      case UNREADABLE ->
          "The SDK cannot read the snapshot's volumes, as when they are encrypted, so controllers may erase disks that are still needed";
      case DELETED ->
          "Controllers finish deletions that the snapshot has begun, although these objects are alive since";
      case ATTACHED ->
          "Disks were attached after the snapshot, and no controller would detach them";
      case MOUNTED_TWICE ->
          "Pods of the snapshot would start while newer pods still write to their disks";
      case MACHINE ->
          "Machines that the snapshot does not know would be ended, with their local disks";
      case UNKNOWN_MACHINES ->
          "The SDK cannot tell which machines are newer than the snapshot, and a controller ends those with their local disks";
      case ACCESS -> "Access that was revoked after the snapshot works again";
    };
  }

  /** {@return the danger of risks of one type, with their objects} */
  static String danger(List<Risk> ofOneType) {
    return "%s: %s.".formatted(danger(ofOneType.getFirst().type()), names(ofOneType, NAMED));
  }

  /** {@return all of them, for the details of a plan} */
  static String all(List<Risk> ofOneType) {
    return "%s: %s."
        .formatted(danger(ofOneType.getFirst().type()), names(ofOneType, Integer.MAX_VALUE));
  }

  /** {@return what a person can do while the controllers wait} */
  static String cure(Risk.Type type) {
    return switch (type) {
      case UNREADABLE -> "Set each volume that you need to Retain.";
      case ATTACHED ->
          "Bring those attachments back with 'recover extract', or detach the disks yourself.";
      case MOUNTED_TWICE -> "Delete the snapshot's pods, as the script of 'recover extract' does.";
      case MACHINE -> "Bring their objects back with 'recover extract'. Or " + STOP;
      case UNKNOWN_MACHINES -> "Until you have compared the Nodes with your machines, " + STOP;
      case ERASED, DELETED, ACCESS -> throw new IllegalArgumentException(type + " holds nothing");
    };
  }

  /** {@return the task that risks of one type leave} */
  static String task(List<Risk> ofOneType) {
    String names = names(ofOneType, IN_A_TASK);
    return switch (ofOneType.getFirst().type()) {
      case ERASED ->
          "The restore has set the policy Retain on: %s. Set it back to Delete only where the disk may go with its claim. That erases a Released volume at once."
              .formatted(names);
      case DELETED ->
          "Create these again, unless the commands of 'recover extract' have: %s. The snapshot was deleting them, but they were alive later."
              .formatted(names);
      case ACCESS -> "Revoke this access again: %s.".formatted(names);
      default -> "Look at once at what the controllers do. " + danger(ofOneType);
    };
  }

  private static String names(List<Risk> risks, int most) {
    return ShortList.of(risks.stream().map(Risk::phrase).toList(), most);
  }
}
