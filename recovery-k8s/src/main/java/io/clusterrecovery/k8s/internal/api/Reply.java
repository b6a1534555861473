package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.Optional;

/**
 * An answer of the API.
 *
 * @param date the time by the API server's clock, to the second, where it told
 */
public record Reply(JsonObject body, Optional<Instant> date) {}
