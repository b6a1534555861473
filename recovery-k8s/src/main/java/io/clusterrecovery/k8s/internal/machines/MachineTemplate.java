package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Machine that is made like another one. What is left out of the old one is as in OpenShift's
 * documentation ({@code modules/dr-restoring-cluster-state.adoc} of openshift/openshift-docs).
 */
final class MachineTemplate {
  private static final Pattern NUMBERED = Pattern.compile("(.*)-(\\d{1,6})");
  private static final List<String> OF_THE_OLD_ONE =
      List.of(
          "annotations",
          "creationTimestamp",
          "deletionGracePeriodSeconds",
          "deletionTimestamp",
          "finalizers",
          "generation",
          "managedFields",
          "ownerReferences",
          "resourceVersion",
          "selfLink",
          "uid");

  private MachineTemplate() {}

  /** {@return the document of a new Machine that is like the old one} */
  static JsonObject of(JsonObject old, String name) {
    JsonObject fresh = old.deepCopy();
    fresh.remove("status");
    JsonObject metadata = fresh.getAsJsonObject("metadata");
    OF_THE_OLD_ONE.forEach(metadata::remove);
    metadata.addProperty("name", name);
    if (fresh.get("spec") instanceof JsonObject spec) {
      spec.remove("providerID");
    }
    return fresh;
  }

  /** {@return the name with the next number that none of them has} */
  static String nextName(JsonObject old, Collection<String> taken) {
    String name = JsonDocument.name(old);
    String base = base(name);
    int highest =
        taken.stream()
            .map(NUMBERED::matcher)
            .filter(Matcher::matches)
            .filter(numbered -> numbered.group(1).equals(base))
            .mapToInt(numbered -> Integer.parseInt(numbered.group(2)))
            .max()
            .orElse(0);
    return base + "-" + (highest + 1);
  }

  private static String base(String name) {
    Matcher numbered = NUMBERED.matcher(name);
    return numbered.matches() ? numbered.group(1) : name;
  }
}
