/**
 * What an acceptance of a plan covers: its maker, the inputs of its steps, and what counts as
 * drift.
 */
@NullMarked
package io.clusterrecovery.internal.plan;

import org.jspecify.annotations.NullMarked;
