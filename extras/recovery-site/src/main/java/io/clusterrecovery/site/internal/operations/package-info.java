/**
 * Fills the single operations of {@code ClusterOperations} with what the description knows. {@link
 * io.clusterrecovery.site.internal.operations.Succession} has the masters that go and come, and
 * defers an operation whose hosts have yet to be made.
 */
@NullMarked
package io.clusterrecovery.site.internal.operations;

import org.jspecify.annotations.NullMarked;
