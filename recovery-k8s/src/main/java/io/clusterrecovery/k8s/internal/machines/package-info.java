/** Lost Machines of OpenShift, and new ones in their place. */
@NullMarked
package io.clusterrecovery.k8s.internal.machines;

import org.jspecify.annotations.NullMarked;
