/** A lab: its hosts, how they are set up, and what clients need. */
@NullMarked
package io.clusterrecovery.testkit.internal.lab;

import org.jspecify.annotations.NullMarked;
