/**
 * Helpers that all modules of the SDK share, in one package for each subject. These are the only
 * internal packages that another module may use. They are not API: any release may change them.
 *
 * <p>Only {@link Setting} has to keep its name and place, because the released {@code
 * RunArguments.word} takes one. Advice and forced checks name a setting, which prints as a Java
 * call. A front end's {@link Vocabulary} gives each one an option, a site key, or "not available
 * here". The released records hold only texts, so {@code Setting} finds its constants in them
 * again.
 */
@NullMarked
package io.clusterrecovery.internal.shared;

import org.jspecify.annotations.NullMarked;
