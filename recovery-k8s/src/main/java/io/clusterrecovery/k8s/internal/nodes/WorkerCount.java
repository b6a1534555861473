package io.clusterrecovery.k8s.internal.nodes;

import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.List;

/** The number of workers that should report, and the sorted names of those that do not. */
record WorkerCount(int all, List<String> silent) {
  private static final int NAMED = 8;

  boolean isMostlySilent() {
    return silent.size() * 2 > all;
  }

  String describe() {
    return (all == 1
            ? "the only worker does not report"
            : "%s of %s workers do not report".formatted(silent.size(), all))
        + " (%s)".formatted(ShortList.of(silent, NAMED));
  }
}
