package io.clusterrecovery.site;

import io.clusterrecovery.Secret;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.site.internal.remedy.WaitLimits;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the caller says for one use of a description, besides the way to its hosts.
 *
 * @param keyPassword of the key with which clients reach etcd
 * @param password of etcd's user
 * @param dns more settings for Route 53
 */
record CallerSettings(
    Optional<Secret> keyPassword,
    Optional<Secret> password,
    Consumer<DnsUpdaterBuilder> dns,
    WaitLimits limits) {}
