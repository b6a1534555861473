/** Records of Route 53: looked at, decided upon, changed in batches, read back. */
@NullMarked
package io.clusterrecovery.aws.internal.dns;

import org.jspecify.annotations.NullMarked;
