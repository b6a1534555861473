/** The addresses at which nodes and users reach the API, and whether the API answers there. */
@NullMarked
package io.clusterrecovery.k8s.internal.endpoint;

import org.jspecify.annotations.NullMarked;
