/** The JShell prompt with the SDK. */
@NullMarked
package io.clusterrecovery.cli.prompt;

import org.jspecify.annotations.NullMarked;
