/** Encrypted and signed backups of a control plane. Start at {@code ClusterBackups}. */
@NullMarked
package io.clusterrecovery.backup;

import org.jspecify.annotations.NullMarked;
