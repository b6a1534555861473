/** Workers for a lab, with a pod network, DNS, and an application under a prober. */
@NullMarked
package io.clusterrecovery.drill.workers;

import org.jspecify.annotations.NullMarked;
