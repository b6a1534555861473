/** The questions to hosts before a recovery, and the rules that judge the answers. */
@NullMarked
package io.clusterrecovery.internal.preflight;

import org.jspecify.annotations.NullMarked;
