package io.clusterrecovery.etcd.internal.diagnosis;

import java.util.function.Consumer;

/**
 * Takes the results of a diagnosis that do not change its verdict. Both are called from several
 * threads.
 *
 * @param notes takes sentences
 * @param unproven takes each proof that was left out: its claim, and the reason in parentheses
 */
public record Remarks(Consumer<String> notes, Consumer<String> unproven) {}
