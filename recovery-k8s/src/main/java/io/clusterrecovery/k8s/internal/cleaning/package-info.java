/** What a lost master leaves behind in the cluster, and its remedies. */
@NullMarked
package io.clusterrecovery.k8s.internal.cleaning;

import org.jspecify.annotations.NullMarked;
