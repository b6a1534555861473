/** Calls of AWS: their pace, their repetition, and their failures in words. */
@NullMarked
package io.clusterrecovery.aws.internal.calls;

import org.jspecify.annotations.NullMarked;
