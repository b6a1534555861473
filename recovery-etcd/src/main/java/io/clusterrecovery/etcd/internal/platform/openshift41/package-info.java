/** etcd as OpenShift 4.1 runs it, by the scripts of its release. */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.openshift41;

import org.jspecify.annotations.NullMarked;
