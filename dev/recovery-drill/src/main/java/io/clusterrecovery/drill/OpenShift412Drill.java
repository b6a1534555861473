package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.OpenShift4Layout;

/** The control plane, operators and recovery scripts as OpenShift 4.12 to 4.17 have them. */
final class OpenShift412Drill extends OpenShift4Drill {

  @Override
  OpenShift4Layout layout() {
    return OpenShift4Layout.FROM_4_12;
  }
}
