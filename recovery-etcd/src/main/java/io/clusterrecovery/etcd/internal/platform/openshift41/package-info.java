/**
 * etcd as OpenShift 4.1 runs it, by the scripts of its release.
 *
 * <p>4.1 to 4.3 share the fence of static pods with the other platforms, but have their own
 * restore, because their script stops etcd itself. {@link ReleaseScripts} tells these releases
 * apart by the scripts on the host.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.openshift41;

import org.jspecify.annotations.NullMarked;
