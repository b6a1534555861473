/**
 * A lab: its hosts, how they are set up, and what clients need.
 *
 * <p>What is public here is so for the other packages of this module; it may change in any release.
 */
@NullMarked
package io.clusterrecovery.testkit.internal.lab;

import org.jspecify.annotations.NullMarked;
