/**
 * The pause after a restore, in which controllers wait; and what else the survivor's API server
 * must be kept from.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.hold;

import org.jspecify.annotations.NullMarked;
