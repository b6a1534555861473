/**
 * {@code bin/drill --faults}: derives single faults from a lab's own settings, and judges what
 * {@code recover diagnose} says of each. It shares no reader and no probe with the SDK.
 */
@NullMarked
package io.clusterrecovery.drill.faults;

import org.jspecify.annotations.NullMarked;
