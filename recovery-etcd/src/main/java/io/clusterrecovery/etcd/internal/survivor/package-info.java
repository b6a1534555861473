/** How far a survivor's own data has come. */
@NullMarked
package io.clusterrecovery.etcd.internal.survivor;

import org.jspecify.annotations.NullMarked;
