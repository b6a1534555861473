/** The platforms' sections of a site file, and the recognition of a platform on a host. */
@NullMarked
package io.clusterrecovery.cli.platform;

import org.jspecify.annotations.NullMarked;
