/** Proofs that the control plane does its work, from a bounded number of reads. */
@NullMarked
package io.clusterrecovery.k8s.internal.work;

import org.jspecify.annotations.NullMarked;
