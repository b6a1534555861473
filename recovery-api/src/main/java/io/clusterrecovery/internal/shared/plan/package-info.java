/**
 * What the SDK's own steps add to plans and runs beyond the public types: entries, tasks, losses,
 * goals and permissions.
 *
 * <p>Whatever a run or a screen has to know of a plan is a {@link PlanEntry}, and never a sentence.
 * A plan asks for permissions by its {@link Claims}, and a step reaches them through {@link
 * Permissions}. {@link Plans} makes the copies of a plan, so that none drops an entry.
 */
@NullMarked
package io.clusterrecovery.internal.shared.plan;

import org.jspecify.annotations.NullMarked;
