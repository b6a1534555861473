/** Labs whose control plane runs under systemd. */
@NullMarked
package io.clusterrecovery.testkit.internal.platform;

import org.jspecify.annotations.NullMarked;
