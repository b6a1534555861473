/**
 * This machine: containers, networks, cgroups, folders.
 *
 * <p>What is public here is so for the other packages of this module; it may change in any release.
 */
@NullMarked
package io.clusterrecovery.testkit.internal.machine;

import org.jspecify.annotations.NullMarked;
