package io.clusterrecovery.etcd.internal.components;

/**
 * A setting that does not agree with the host.
 *
 * @param found the setting beside the host's state, in sentences
 * @param cure a sentence
 */
record Mismatch(String found, String cure) {}
