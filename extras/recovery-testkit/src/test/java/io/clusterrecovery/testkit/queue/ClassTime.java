package io.clusterrecovery.testkit.queue;

import java.util.Optional;

/** The measured and the declared time of a test class. */
record ClassTime(String name, double seconds, Optional<Reason> reason) {
  String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
