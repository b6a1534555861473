/**
 * Helpers that all modules of the SDK share. This is the only internal package that another module
 * may use. It is not API: any release may change it.
 */
@NullMarked
package io.clusterrecovery.internal.shared;

import org.jspecify.annotations.NullMarked;
