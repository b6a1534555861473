package io.clusterrecovery.backup.internal.extract;

/** The use that the person has for the file. */
public enum ExtractPurpose {
  /** Create the objects that the cluster lacks. */
  CREATE,
  /** Also change the objects that exist. */
  OVERWRITE,
  /** Only read it, with the objects and fields that the cluster makes itself. */
  READ
}
