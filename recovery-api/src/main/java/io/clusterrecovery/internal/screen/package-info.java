/**
 * Makes screens of data. {@link Presenter} words each sentence, with a vocabulary and the masters'
 * names, before its lines are broken. Stored data and fingerprints do not change by that.
 */
@NullMarked
package io.clusterrecovery.internal.screen;

import org.jspecify.annotations.NullMarked;
