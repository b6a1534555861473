package io.clusterrecovery.backup.internal.store;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One version of a file in S3.
 *
 * @param name the name in the store
 * @param id null if the server has no versions
 * @param length its bytes
 * @param etag the server's tag of the content
 * @param written when it was written
 */
public record S3Version(
    String name, @Nullable String id, long length, String etag, Instant written) {}
