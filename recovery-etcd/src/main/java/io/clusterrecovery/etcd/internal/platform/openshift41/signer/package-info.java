/** The service that signs certificates for new masters of OpenShift 4.1. */
@NullMarked
package io.clusterrecovery.etcd.internal.platform.openshift41.signer;

import org.jspecify.annotations.NullMarked;
