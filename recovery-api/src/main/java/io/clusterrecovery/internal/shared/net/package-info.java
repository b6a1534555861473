/**
 * Parses and compares addresses, DNS names, proxies and certificates.
 *
 * <p>{@link MasterIdentity} is the one place that matches members, Nodes and hosts to a master.
 */
@NullMarked
package io.clusterrecovery.internal.shared.net;

import org.jspecify.annotations.NullMarked;
