package io.clusterrecovery.internal.shared.plan;

/** The names of the facts that the SDK looks up. Fingerprints hash them, so they never change. */
public final class FactNames {
  /** Printed before all others. */
  public static final String WARNING = "warning";

  /** Printed after all else. */
  public static final String REMAINS = "remains to do";

  public static final String VOUCHED = "you vouch that";

  /** A loss in words. */
  public static final String LOSS = "would be lost";

  /** The loss again, before the controllers are released. */
  public static final String LACKS = "the restored state lacks";

  /** The source of a restore, if the SDK has chosen it; or the moment that a backup restores. */
  public static final String SOURCE = "source";

  public static final String TESTIMONY = "testimony";

  /** Names the run that a plan continues or follows. */
  public static final String RUN = "run in the journal";

  /** The time after which a plan cannot be accepted. */
  public static final String EXPIRES = "this plan holds until";

  private FactNames() {}
}
