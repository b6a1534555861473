package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.LabHost;
import java.util.List;

/** An application that serves on a lab's workers throughout a recovery. */
public interface LiveApplication {
  List<String> WORKERS = List.of("worker-0", "worker-1");

  /** Prepares a new master for the cluster's pod network. */
  void prepareHost(LabHost host);

  /** Ends the watch, and returns the checks of the application. */
  List<Check> finish();
}
