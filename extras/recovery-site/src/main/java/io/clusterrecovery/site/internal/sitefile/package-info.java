/**
 * The site file: its keys, the checks of their values, and the text of a new one.
 *
 * <p>{@link SiteKeys} has each key with its check, and {@link SiteDocument} is a file that has
 * passed them. A wrong value stops only an operation that needs it. {@link NewSiteFile} writes what
 * {@code recover init} prints, with the paths that a {@link MasterObservation} has found. A
 * platform's own section is read by its {@code PlatformType}.
 */
@NullMarked
package io.clusterrecovery.site.internal.sitefile;

import org.jspecify.annotations.NullMarked;
