package io.clusterrecovery.k8s.internal.shared.webhook;

/**
 * A webhook that fails closed for the control plane's own writes, and that the API server cannot
 * call.
 *
 * @param configuration its configuration, as {@code kind/name}
 * @param service as {@code namespace/name}; empty for a webhook outside the cluster
 */
public record BlockingWebhook(String configuration, String name, String service) {}
