package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.k8s.internal.api.KubeApi;

/**
 * One thing that a restore may have left in a cluster.
 *
 * @param <F> what it looks at
 */
public interface ClusterCheck<F> {
  /** {@return its stable name} */
  String name();

  /** {@return the check with a memory of its own, if it has any} */
  default ClusterCheck<F> forOneCleaning() {
    return this;
  }

  /** {@return whether its remedies can bring further ones to light, which no plan can know} */
  default boolean uncoversMore() {
    return false;
  }

  /** Collects what is there, and judges nothing. */
  F observe(KubeApi api, CleanSettings settings);

  /** Judges it: a pure function. */
  Diagnosis judge(F facts, CleanSettings settings);

  /** {@return what is there now, judged} */
  default Diagnosis look(KubeApi api, CleanSettings settings) {
    return judge(observe(api, settings), settings);
  }
}
