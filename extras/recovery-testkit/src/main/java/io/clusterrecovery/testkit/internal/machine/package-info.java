/** This machine: containers, networks, cgroups, folders. */
@NullMarked
package io.clusterrecovery.testkit.internal.machine;

import org.jspecify.annotations.NullMarked;
