/**
 * The pause after a restore, in which controllers wait; and what else the survivor's API server
 * must be kept from.
 *
 * <p>What is public here is so for the other packages of this module; it may change in any release.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.hold;

import org.jspecify.annotations.NullMarked;
