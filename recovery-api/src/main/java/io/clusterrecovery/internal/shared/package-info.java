/**
 * Helpers that all modules of the SDK share, in one package for each subject. These are the only
 * internal packages that another module may use. They are not API: any release may change them.
 */
@NullMarked
package io.clusterrecovery.internal.shared;

import org.jspecify.annotations.NullMarked;
