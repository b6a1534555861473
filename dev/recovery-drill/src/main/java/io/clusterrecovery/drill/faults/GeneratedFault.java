package io.clusterrecovery.drill.faults;

import java.util.List;

/** An entry of a lab's catalog. */
interface GeneratedFault {
  /** {@return the value of {@code --fault}, which is the same in each lab} */
  String id();

  /** {@return the groups that it belongs to} A draw is spread over them. */
  List<String> groups();

  /** {@return the first lines of its report} */
  String describe();
}
