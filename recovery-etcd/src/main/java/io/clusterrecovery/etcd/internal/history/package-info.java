/**
 * Which members share a history, and whether a change may discard a second one. {@code
 * HistoryObserver} asks the hosts, {@code Histories} sorts their data into sides, and {@code
 * HistoryRules} decides on a change. {@code InUseRules} refuses a neighbour's host. The diagnosis
 * and the comparison of survivors use {@code Histories} too.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.history;

import org.jspecify.annotations.NullMarked;
