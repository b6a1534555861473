/**
 * The status of one member: host, supervisor, process, certificates and data. {@code
 * StatusObserver} looks, and {@code MemberStatus} decides. The diagnosis, the comparison of
 * histories, the choice of a survivor and the gate draw their own conclusions from that status.
 *
 * <p>{@code MemberHealth}, {@code MemberHistory} and the gate's {@code EtcdOnHost} are views of
 * that status, but the gate always reads for itself. {@code VoterReport} is no such view: it has
 * only the answer of an endpoint, and needs no host.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.status;

import org.jspecify.annotations.NullMarked;
