package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps track of the objects that a known controller makes again, provided that their owner can be
 * written. For one extraction.
 */
final class Owners {

  /** The kinds that each built-in controller makes from its own object alone. */
  private static final Map<String, Set<String>> MAKES =
      Map.ofEntries(
          Map.entry("cronjobs", Set.of("jobs")),
          Map.entry("daemonsets", Set.of("pods", "controllerrevisions")),
          Map.entry("deploymentconfigs", Set.of("replicationcontrollers")),
          Map.entry("deployments", Set.of("replicasets")),
          Map.entry("endpoints", Set.of("endpointslices")),
          Map.entry("ingresses", Set.of("routes")),
          Map.entry("jobs", Set.of("pods")),
          Map.entry("pods", Set.of(ObjectId.CLAIMS, "resourceclaims")),
          Map.entry("replicasets", Set.of("pods")),
          Map.entry("replicationcontrollers", Set.of("pods")),
          Map.entry("services", Set.of("endpointslices")),
          Map.entry("statefulsets", Set.of("pods", "controllerrevisions")));

  /** An operator can have a kind of the same name, such as StatefulSet, in a group of its own. */
  private static final Pattern BUILT_IN =
      Pattern.compile("v1|(apps|batch|extensions|networking\\.k8s\\.io|apps\\.openshift\\.io)/.*");

  private final Set<ObjectId> readable = new HashSet<>();
  private final Map<ObjectId, ObjectId> ownerByObject = new HashMap<>();

  /** {@return the reference to the owner that controls an object} */
  static Optional<JsonNode> controllerOf(JsonNode object) {
    return object
        .at("/metadata/ownerReferences")
        .valueStream()
        .filter(owner -> owner.path("controller").asBoolean())
        .findFirst();
  }

  /** {@return the owner from which a known controller makes an object again} */
  static Optional<ObjectId> makerOf(ObjectId id, JsonNode object) {
    String sliceManager =
        object.at("/metadata/labels").path("endpointslice.kubernetes.io/managed-by").asText();
    if (id.is("endpointslices")
        && !sliceManager.matches("endpointslice(mirroring)?-controller\\.k8s\\.io")) {
      return Optional.empty();
    }
    return controllerOf(object)
        .filter(owner -> BUILT_IN.matcher(owner.path("apiVersion").asText()).matches())
        .flatMap(owner -> {
          String kind = owner.path("kind").asText().toLowerCase(Locale.ROOT);
          return Stream.of(kind + "s", kind + "es", kind)
              .filter(plural -> MAKES.getOrDefault(plural, Set.of()).contains(id.kind()))
              .findFirst()
              .map(plural -> new ObjectId(plural, id.namespace(), owner.path("name").asText()));
        });
  }

  void markReadable(ObjectId id) {
    if (MAKES.containsKey(id.kind())) {
      readable.add(id);
    }
  }

  /** Puts the decision on an object off, because its owner can come later in the snapshot. */
  void postpone(ObjectId id, ObjectId owner) {
    ownerByObject.put(id, owner);
  }

  /** {@return the owners of postponed objects that are not known to be readable} */
  Set<ObjectId> unproven() {
    return ownerByObject.values().stream()
        .filter(owner -> !readable.contains(owner))
        .collect(Collectors.toSet());
  }

  Set<ObjectId> madeAgain() {
    return postponed(readable::contains);
  }

  Set<ObjectId> orphans() {
    return postponed(owner -> !readable.contains(owner));
  }

  private Set<ObjectId> postponed(Predicate<ObjectId> owner) {
    return ownerByObject.entrySet().stream()
        .filter(each -> owner.test(each.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }
}
