/**
 * The addresses at which nodes and users reach the API, and whether the API answers there.
 *
 * <p>What is public here is so for the other packages of this module; it may change in any release.
 */
@NullMarked
package io.clusterrecovery.k8s.internal.endpoint;

import org.jspecify.annotations.NullMarked;
