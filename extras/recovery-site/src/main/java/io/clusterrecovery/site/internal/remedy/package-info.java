/**
 * The steps that only some remedies have: to remove or move a master, to renew kubelets, to start
 * on empty hosts, or to give a run up.
 *
 * <p>{@link JoinPreparation} gets a host and the endpoint ready for kubeadm's whole join. {@link
 * MovedMasters} has the masters that a person gives with a new address. {@link Abandonment} ends a
 * run by the {@link RunTraces} on the hosts, and so needs no journal.
 */
@NullMarked
package io.clusterrecovery.site.internal.remedy;

import org.jspecify.annotations.NullMarked;
