package io.clusterrecovery.testkit.memory.internal.etcd;

import java.time.Duration;

/** Decides how long the slow parts of a restore take, and what happens meanwhile. */
interface SlowWork {
  /** {@return how long the upload of the snapshot takes} */
  Duration uploadStarts();

  /** {@return how long the restore tool takes} */
  Duration toolStarts();

  /** {@return how long a fence takes} */
  Duration fenceStarts();
}
