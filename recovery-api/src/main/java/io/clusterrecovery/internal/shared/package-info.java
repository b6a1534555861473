/**
 * Helpers that all modules of the SDK share, in one package for each subject. Other modules may use
 * these, {@code screen} and {@code stored}. They are not API: any release may change them.
 *
 * <p>Advice and forced checks name a {@link Setting}, which prints as a Java call. A front end's
 * {@link Vocabulary} gives each one an option, a site key, or "not available here". Refusals and
 * facts are stored as texts, so {@code Setting} finds its constants in them again.
 */
@NullMarked
package io.clusterrecovery.internal.shared;

import org.jspecify.annotations.NullMarked;
