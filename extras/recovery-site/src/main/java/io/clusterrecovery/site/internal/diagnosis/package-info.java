/**
 * The screens of a diagnosis, and the command, Java call and remedy for each advice.
 *
 * <p>Most causes and advice come from {@code recovery-etcd}, and those that only Kubernetes shows
 * from the package {@code nodes}. {@link HintAdvice}, {@link LoneMasterAdvice} and {@link
 * WholeMasterObserver} add what only the description shows. {@link AdviceRemedies} and {@link
 * AdviceCalls} turn an advice into something to run.
 */
@NullMarked
package io.clusterrecovery.site.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
