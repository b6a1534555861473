/**
 * {@code bin/drill --faults}: derives faults from a lab's own settings and from procedures, and
 * judges what {@code recover diagnose} says of each. It shares no reader and no probe with the SDK.
 */
@NullMarked
package io.clusterrecovery.drill.faults;

import org.jspecify.annotations.NullMarked;
