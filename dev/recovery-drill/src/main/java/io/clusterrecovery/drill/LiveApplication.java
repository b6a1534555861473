package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.LabHost;
import java.util.List;

/** An application that serves on a lab's workers throughout a recovery. */
public interface LiveApplication {
  /** {@return the names of the Nodes on which it runs} */
  List<String> workers();

  /** Prepares a new master for the cluster's pod network. */
  void prepareHost(LabHost host);

  /** Ends the watch, and returns the checks of the application. */
  List<Check> finish();
}
