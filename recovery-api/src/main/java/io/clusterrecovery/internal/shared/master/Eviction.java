package io.clusterrecovery.internal.shared.master;

/**
 * The words about workers that cannot report. The node controller taints such a Node after 40 or 50
 * s ({@code --node-monitor-grace-period}), and a pod tolerates that taint for 300 s ("Taint based
 * Evictions" on kubernetes.io).
 */
public final class Eviction {
  /** The id of the change that a person confirms while most workers are silent. */
  public static final String QUESTION = "release/silent-workers";

  public static final String DANGER =
      "About six minutes after their start, the controllers can evict the pods of workers that do not reach the API.";

  private Eviction() {}
}
