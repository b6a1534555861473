/** The workflows and what workers do in them; may change in any release, except stored names. */
@NullMarked
package io.clusterrecovery.temporal.internal;

import org.jspecify.annotations.NullMarked;
