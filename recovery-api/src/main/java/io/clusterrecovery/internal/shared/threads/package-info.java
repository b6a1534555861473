/**
 * Work on several threads, and what such work passes on to them: its clock, its time-outs, and
 * whether it may change anything.
 *
 * <p>{@link UnreadNotes} brings the reason of a failed optional read to the person. {@link
 * Questions} gives the terminal to one login at a time, and extends the waits for logins meanwhile.
 */
@NullMarked
package io.clusterrecovery.internal.shared.threads;

import org.jspecify.annotations.NullMarked;
