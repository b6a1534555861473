package io.clusterrecovery.testkit.queue;

import java.util.Optional;

/** How long a test class took, and what it says about that. */
record ClassTime(String name, double seconds, Optional<Reason> reason) {
  String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
