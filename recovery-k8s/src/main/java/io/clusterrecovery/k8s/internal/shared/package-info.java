/** What other modules of the SDK need of this one, and users do not. */
@NullMarked
package io.clusterrecovery.k8s.internal.shared;

import org.jspecify.annotations.NullMarked;
