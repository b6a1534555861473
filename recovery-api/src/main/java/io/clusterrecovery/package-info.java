/**
 * Plans, runbooks, reports and errors, which all operations share.
 *
 * <p>The <a href="{@docRoot}/index.html">five operations</a> are in other packages: {@code
 * QuorumRestorer} and {@code MemberExpander} in {@code etcd}, {@code CsrApprover} in {@code k8s},
 * and {@code DnsUpdater} and {@code LoadBalancerUpdater} in {@code aws}.
 *
 * <p>Each is a {@link io.clusterrecovery.RecoveryStep} that makes a {@link
 * io.clusterrecovery.Plan}. A {@link io.clusterrecovery.Runbook} runs several with one journal, and
 * returns a {@link io.clusterrecovery.Report}. A {@link io.clusterrecovery.RecoveryException} has a
 * stable {@link io.clusterrecovery.Code}.
 */
@NullMarked
package io.clusterrecovery;

import org.jspecify.annotations.NullMarked;
