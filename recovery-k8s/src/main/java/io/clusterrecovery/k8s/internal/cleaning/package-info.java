/** The leftovers of a lost master in the cluster, and their remedies. */
@NullMarked
package io.clusterrecovery.k8s.internal.cleaning;

import org.jspecify.annotations.NullMarked;
