package io.clusterrecovery.etcd.internal.restore;

import java.util.Optional;

/**
 * The ways in which a restore differs from the usual one.
 *
 * @param databaseCopy whether the source is a copy of the survivor's database
 * @param damageRequired whether it refuses while a majority has sound data
 * @param emptyHost whether the host is none of the old members
 * @param keep a member of the cluster that a person keeps, if the hosts have the data of two
 */
public record RestoreKind(
    boolean databaseCopy, boolean damageRequired, boolean emptyHost, Optional<String> keep) {}
