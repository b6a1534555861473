/** Checks the settings of builders where they are given. */
@NullMarked
package io.clusterrecovery.internal.shared.settings;

import org.jspecify.annotations.NullMarked;
