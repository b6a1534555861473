package io.clusterrecovery.etcd.internal.shared.risks;

import io.clusterrecovery.Hazard;

/**
 * One thing that is in danger once controllers and workers act on the older state. Journals store
 * it.
 *
 * @param evidence a few words that follow the object's name in brackets; or none
 */
public record Risk(Type type, ObjectRef object, String evidence) {
  /** What would happen. Journals store these names. */
  public enum Type {
    /** The storage of a volume or a VolumeSnapshotContent is erased. Retain prevents that. */
    ERASED(Hazard.Kind.DISK_ERASED),
    /** A volume cannot be read, so it may be erased. */
    UNREADABLE(Hazard.Kind.DISK_ERASED),
    /** The deletion of an object that is alive since is finished. */
    DELETED(Hazard.Kind.DISK_ERASED),
    /** The newer state has this VolumeAttachment, so nobody detaches the disk. */
    ATTACHED(Hazard.Kind.DISK_IN_USE),
    /** This pod starts again while a newer one still writes to its disk. */
    MOUNTED_TWICE(Hazard.Kind.DISK_IN_USE),
    /** The machine of this newer object is ended. */
    MACHINE(Hazard.Kind.MACHINE_ENDED),
    /** This object shows a controller that ends machines, and no newer state names them. */
    UNKNOWN_MACHINES(Hazard.Kind.MACHINE_ENDED),
    /** This object grants access that was revoked since. */
    ACCESS(Hazard.Kind.ACCESS_RETURNS);

    private final Hazard.Kind kind;

    Type(Hazard.Kind kind) {
      this.kind = kind;
    }

    public Hazard.Kind kind() {
      return kind;
    }

    /** {@return whether somebody must act before controllers and workers do} */
    public boolean needsPerson() {
      return this != ERASED && this != DELETED && this != ACCESS;
    }
  }

  /** {@return the object with the evidence} */
  public String phrase() {
    return type == Type.UNKNOWN_MACHINES
        ? evidence
        : object + (evidence.isEmpty() ? "" : " (" + evidence + ")");
  }
}
