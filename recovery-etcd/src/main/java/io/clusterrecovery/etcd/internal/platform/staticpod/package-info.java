/** etcd in a static pod of the kubelet. */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.staticpod;

import org.jspecify.annotations.NullMarked;
