/** How site files describe platforms, and how a platform is recognised on a host. */
@NullMarked
package io.clusterrecovery.cli.platform;

import org.jspecify.annotations.NullMarked;
