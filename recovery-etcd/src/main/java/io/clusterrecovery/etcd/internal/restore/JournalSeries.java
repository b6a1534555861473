package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.RunContext;
import java.util.Optional;

/**
 * A value of a run that changes. A journal takes each key once, so each version has a number.
 *
 * @param key the start of each key; the numbers begin with 1
 */
record JournalSeries(RunContext run, String key) {
  int size() {
    int count = 0;
    while (run.remembered(key + (count + 1)).isPresent()) {
      count++;
    }
    return count;
  }

  Optional<String> last() {
    return run.remembered(key + size());
  }

  void add(String value) {
    run.once(key + (size() + 1), () -> value);
  }
}
