/**
 * The status of one member: host, supervisor, process, certificates and data. {@code
 * StatusObserver} looks, and {@code MemberStatus} decides. The diagnosis, the comparison of
 * histories, the choice of a survivor and the gate draw their own conclusions from that status.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.status;

import org.jspecify.annotations.NullMarked;
