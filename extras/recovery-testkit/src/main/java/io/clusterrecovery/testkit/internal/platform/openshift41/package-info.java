/** Labs that are set up as OpenShift 4.1 has it. */
@NullMarked
package io.clusterrecovery.testkit.internal.platform.openshift41;

import org.jspecify.annotations.NullMarked;
