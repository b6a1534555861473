/**
 * Recoveries of many clusters at once, on <a href="https://temporal.io">Temporal</a>. Workers carry
 * them out: {@link io.clusterrecovery.temporal.RecoveryWorker}. People start, watch and approve
 * them through {@link io.clusterrecovery.temporal.ManyRecoveries}. {@link
 * io.clusterrecovery.temporal.JdbcJournal} is a journal that all workers reach.
 */
@NullMarked
package io.clusterrecovery.temporal;

import org.jspecify.annotations.NullMarked;
