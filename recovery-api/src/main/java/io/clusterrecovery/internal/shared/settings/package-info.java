/**
 * The settings of builders: their checks, and their names in advice.
 *
 * <p>Advice and forced checks name a {@link Setting}, which prints as a Java call. A front end's
 * {@link Vocabulary} gives each one an option, a site key, or "not available here". The released
 * records hold only texts, so {@link Setting} finds its constants in them again.
 */
@NullMarked
package io.clusterrecovery.internal.shared.settings;

import org.jspecify.annotations.NullMarked;
