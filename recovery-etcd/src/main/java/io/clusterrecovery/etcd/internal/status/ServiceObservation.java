package io.clusterrecovery.etcd.internal.status;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The answers of one look at etcd's unit or manifest. A supplier may have to wait for the host.
 *
 * @param directory etcd's data directory, if it is known
 * @param settings as {@link EtcdService#settings} gives them
 */
public record ServiceObservation(
    Supplier<Optional<String>> directory,
    Supplier<Map<String, String>> settings,
    Supplier<ServiceState> state) {}
