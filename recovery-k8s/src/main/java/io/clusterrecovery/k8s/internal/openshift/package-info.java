/** Machines and operators of OpenShift. */
@NullMarked
package io.clusterrecovery.k8s.internal.openshift;

import org.jspecify.annotations.NullMarked;
