/**
 * Reads a member's database and write-ahead log on its host, page by page: how far the data has
 * come, and whether etcd can start with it.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.memberdata;

import org.jspecify.annotations.NullMarked;
