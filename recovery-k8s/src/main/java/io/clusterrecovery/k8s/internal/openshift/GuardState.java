package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import java.util.Set;

/**
 * The quorum guard of etcd's operator, as the operator's object shows it.
 *
 * <p>The operator's own reading is in {@code pkg/operator/ceohelpers/unsupported_override.go} of
 * openshift/cluster-etcd-operator.
 *
 * @param etcd the object {@code etcds.operator.openshift.io/cluster}
 */
public record GuardState(JsonObject etcd) {
  /** The guard's setting before this SDK turned it off, as JSON: an annotation of the object. */
  static final String BEFORE = "cluster-recovery.io/quorum-guard-before";

  static final String OFF = "useUnsupportedUnsafeNonHANonProductionUnstableEtcd";
  private static final String OVERRIDES = "unsupportedConfigOverrides";

  /** The texts that Go takes for true. */
  private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");

  boolean isOff() {
    return TRUE.contains(JsonDocument.text(etcd, "spec", OVERRIDES, OFF));
  }

  /** {@return whether a run of this SDK has turned it off, and did not turn it on again} */
  boolean isLeftOff() {
    return isOff() && JsonDocument.has(etcd, "metadata", "annotations", BEFORE);
  }

  /** {@return the fields that turn it off; all others stay} */
  JsonObject turningOff() {
    JsonObject off = new JsonObject();
    off.addProperty(OFF, true);
    return fields(off, text(override()));
  }

  /** {@return the fields that make it what it was before; all others stay} */
  JsonObject turningOn() {
    return fields(overridesAfter(), JsonNull.INSTANCE);
  }

  /** {@return the command by which a person turns it on} */
  String command() {
    JsonObject patch = new JsonObject();
    JsonDocument.makeObject(patch, "spec").add(OVERRIDES, overridesAfter());
    return "oc patch etcd/cluster --type=merge -p '" + patch + "'";
  }

  private JsonElement overridesAfter() {
    JsonElement before = before();
    if (before.isJsonNull() && overrides().size() <= 1) {
      return JsonNull.INSTANCE;
    }
    JsonObject on = new JsonObject();
    on.add(OFF, before);
    return on;
  }

  /** A value that is unreadable, or would leave the guard off, was not written by this SDK. */
  private JsonElement before() {
    try {
      JsonElement before =
          JsonParser.parseString(JsonDocument.text(etcd, "metadata", "annotations", BEFORE));
      boolean off = before.isJsonPrimitive() && TRUE.contains(before.getAsString());
      return off ? JsonNull.INSTANCE : before;
    } catch (JsonParseException e) {
      return JsonNull.INSTANCE;
    }
  }

  private JsonElement override() {
    JsonElement there = overrides().get(OFF);
    return there == null ? JsonNull.INSTANCE : there;
  }

  private JsonObject overrides() {
    JsonObject spec = etcd.getAsJsonObject("spec");
    JsonElement there = spec == null ? null : spec.get(OVERRIDES);
    return there != null && there.isJsonObject() ? there.getAsJsonObject() : new JsonObject();
  }

  private static JsonElement text(JsonElement json) {
    return new JsonPrimitive(json.toString());
  }

  private static JsonObject fields(JsonElement overrides, JsonElement before) {
    JsonObject patch = new JsonObject();
    JsonDocument.makeObject(patch, "metadata", "annotations").add(BEFORE, before);
    JsonDocument.makeObject(patch, "spec").add(OVERRIDES, overrides);
    return patch;
  }
}
