/**
 * The set-up of etcd on a host: its flags, variables and configuration file, with etcd's own
 * precedence. The API server's flags are read in the same way.
 *
 * <p>{@link EtcdInstance} and {@link ApiServers} give the effective settings. Other modules get
 * them from {@code EtcdSetup}.
 */
@NullMarked
package io.clusterrecovery.etcd.internal.setup;

import org.jspecify.annotations.NullMarked;
