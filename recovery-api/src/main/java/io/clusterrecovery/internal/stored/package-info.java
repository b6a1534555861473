/**
 * The forms in which plans, journals and reports are stored. These classes make data of the SDK's
 * own wording again: of a stored text, and of the facts that a fingerprint fixes word for word.
 * Whatever they can read today, they must always read.
 */
@NullMarked
package io.clusterrecovery.internal.stored;

import org.jspecify.annotations.NullMarked;
