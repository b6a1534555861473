/** A drill without root: etcd as plain processes of this user, and a simulated AWS. */
@NullMarked
package io.clusterrecovery.drill.processes;

import org.jspecify.annotations.NullMarked;
