/** etcd's files: the database of bbolt, the write-ahead log, protobuf. */
@NullMarked
package io.clusterrecovery.etcd.internal.storage;

import org.jspecify.annotations.NullMarked;
