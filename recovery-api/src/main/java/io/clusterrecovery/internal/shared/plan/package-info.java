/**
 * What the SDK's own steps add to plans and runs beyond the public types: notes, tasks, losses and
 * permissions.
 *
 * <p>A plan asks for permissions by its {@link Claims}, and a step reaches them through {@link
 * Permissions}. {@link PlanNotes} writes and reads the data in a plan's notes. {@link StoredTexts}
 * reads the SDK's own sentences where a released type or a stored run has nothing else.
 *
 * <p>{@link Presenter} words each sentence of a screen, with a vocabulary and the {@link
 * MasterNames}, before its lines are broken. Stored data and fingerprints do not change by that.
 */
@NullMarked
package io.clusterrecovery.internal.shared.plan;

import org.jspecify.annotations.NullMarked;
