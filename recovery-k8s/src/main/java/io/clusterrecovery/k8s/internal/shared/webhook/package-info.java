/** A finding that both this module and the diagnosis know. */
@NullMarked
package io.clusterrecovery.k8s.internal.shared.webhook;

import org.jspecify.annotations.NullMarked;
