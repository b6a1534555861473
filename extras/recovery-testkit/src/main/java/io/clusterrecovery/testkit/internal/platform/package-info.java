/**
 * Labs whose control plane runs under systemd.
 *
 * <p>What is public here is so for the other packages of this module; it may change in any release.
 */
@NullMarked
package io.clusterrecovery.testkit.internal.platform;

import org.jspecify.annotations.NullMarked;
