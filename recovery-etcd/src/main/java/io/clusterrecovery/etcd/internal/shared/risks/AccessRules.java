package io.clusterrecovery.etcd.internal.shared.risks;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds access that was revoked since. A ServiceAccount's token is valid while the account, and the
 * token's Secret if it has one, exist with their UIDs (Kubernetes, pkg/serviceaccount).
 */
record AccessRules(ClusterState then, ClusterState now) {
  static final List<Resource> GRANTS =
      List.of(
          Resource.CLUSTER_ROLE_BINDING,
          Resource.ROLE_BINDING,
          Resource.SERVICE_ACCOUNT,
          Resource.SECRET);

  Stream<Risk> find() {
    return GRANTS.stream()
        .flatMap(resource -> then.all(resource).stream())
        .filter(old -> grants(old) && !old.isBeingDeleted() && hasKeptItsNamespace(old.ref()))
        .flatMap(old ->
            findRevoked(old).map(what -> new Risk(Risk.Type.ACCESS, old.ref(), what)).stream());
  }

  /** An encrypted Secret shows only its name. */
  static boolean grants(Item old) {
    return old.ref().resource() != Resource.SECRET
        || old.text("/type").equals("kubernetes.io/service-account-token")
        || (old.isUnreadable() && old.ref().name().matches(".*/(?!bootstrap-).*-token(-.*)?"));
  }

  /** The deletion of a whole namespace is no revocation. */
  private boolean hasKeptItsNamespace(ObjectRef ref) {
    return ref.namespace().isEmpty()
        || now.find(ref.beside(Resource.NAMESPACE, ref.namespace()))
            .filter(namespace -> !namespace.isBeingDeleted())
            .isPresent();
  }

  private Optional<String> findRevoked(Item old) {
    Item self = now.find(old.ref()).orElse(null);
    if (self == null) {
      return Optional.of("deleted since");
    }
    if (old.isUnreadable() || self.isUnreadable()) {
      return Optional.empty();
    }
    if (!old.fields().has("roleRef")) {
      return Optional.of("made anew since").filter(_ -> !self.uid().equals(old.uid()));
    }
    if (!self.fields().path("roleRef").equals(old.fields().path("roleRef"))) {
      return Optional.of("has another role since");
    }
    List<String> kept = self.list("/subjects").stream().map(AccessRules::subject).toList();
    return old.list("/subjects").stream()
        .map(AccessRules::subject)
        .filter(subject -> !kept.contains(subject))
        .findFirst()
        .map(subject -> "without " + subject + " since");
  }

  private static String subject(JsonNode subject) {
    String namespace = subject.path("namespace").asText();
    return "%s %s%s"
        .formatted(
            subject.path("kind").asText(),
            namespace.isEmpty() ? "" : namespace + "/",
            subject.path("name").asText());
  }
}
