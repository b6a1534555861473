/** The position of a survivor's own data. */
@NullMarked
package io.clusterrecovery.etcd.internal.survivor;

import org.jspecify.annotations.NullMarked;
