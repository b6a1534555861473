/**
 * The insides of the two stores. {@code PartFile} writes to a folder. {@code S3Bucket} makes the
 * requests to S3, and {@code S3Upload} and {@code S3Download} stream through it.
 */
@NullMarked
package io.clusterrecovery.backup.internal.store;

import org.jspecify.annotations.NullMarked;
