/** The parts of {@code bin/many}; its worker in {@code recovery-many} shares the options. */
@NullMarked
package io.clusterrecovery.temporal.internal.command;

import org.jspecify.annotations.NullMarked;
