/** Calls of the Kubernetes API: requests, watches, failures in words. */
@NullMarked
package io.clusterrecovery.k8s.internal.api;

import org.jspecify.annotations.NullMarked;
