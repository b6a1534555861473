package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The order in which an API server accepts objects: a pure function. */
final class CreationOrder {

  private static final String OTHERS = "*";

  /**
   * Quotas and webhooks come last, because they can refuse other objects until their controllers
   * run. A LimitRange would add its defaults to Pods that are older than it.
   */
  private static final List<String> KINDS =
      List.of(
          "namespaces",
          ObjectId.DEFINITIONS,
          "priorityclasses",
          "runtimeclasses",
          "storageclasses",
          "serviceaccounts",
          "clusterroles",
          "roles",
          "clusterrolebindings",
          "rolebindings",
          "secrets",
          "configmaps",
          "networkpolicies",
          ObjectId.SNAPSHOT_CONTENTS,
          ObjectId.VOLUME_SNAPSHOTS,
          ObjectId.VOLUMES,
          ObjectId.CLAIMS,
          "services",
          "imagestreams",
          OTHERS,
          "limitranges",
          "resourcequotas",
          ObjectId.API_SERVICES,
          "validatingadmissionpolicybindings",
          "mutatingwebhookconfigurations",
          "validatingwebhookconfigurations");

  private CreationOrder() {}

  /** An owned object comes early, so that its operator finds it and does not make an empty one. */
  static int rankOf(ObjectId id, JsonNode stored) {
    boolean early =
        id.is("imagestreams")
            ? !StatusLinks.needsOtherStream(id, stored)
            : Owners.controllerOf(stored).isPresent();
    return 2 * KINDS.indexOf(KINDS.contains(id.kind()) ? id.kind() : OTHERS) + (early ? 0 : 1);
  }
}
