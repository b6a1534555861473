package io.clusterrecovery.backup.internal.extract;

import static io.clusterrecovery.backup.internal.extract.JsonTrees.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives a built-in kind a version that its cluster serves. An object keeps its version in etcd
 * until it is written again, also when the API server has long stopped serving that version.
 */
final class ServedVersions {

  private static final String FLOW_CONTROL = "flowcontrol.apiserver.k8s.io/";
  private static final String ADMISSION = "admissionregistration.k8s.io/v1";
  private static final String NETWORKING = "networking.k8s.io/v1";

  // A snapshot lists group versions, but not their kinds. So another group can mark a release.
  private static final String FROM_1_19 = "certificates.k8s.io/v1";
  private static final String FROM_1_21 = "policy/v1";
  private static final String NO_MARK = "";

  private static final Pattern UNSTABLE =
      Pattern.compile("([a-z]+|[a-z.]+\\.k8s\\.io)/v\\d(alpha|beta)\\d");

  /**
   * Kinds that have a stable version.
   *
   * @param stored a pattern of their beta versions
   * @param mark a group version that came no earlier than their stable one
   */
  private record Graduation(String stored, String kinds, String stable, String mark) {}

  private static final List<Graduation> GRADUATIONS =
      List.of(
          toV1("apiextensions.k8s.io/v1", "CustomResourceDefinition"),
          toV1("apiregistration.k8s.io/v1", "APIService"),
          toV1(ADMISSION, ".*WebhookConfiguration"),
          toV1(ADMISSION, ".*AdmissionPolicy(Binding)?", NO_MARK),
          toV1("batch/v1", "CronJob", FROM_1_21),
          toV1("certificates.k8s.io/v1", "ClusterTrustBundle", NO_MARK),
          toV1("discovery.k8s.io/v1", "EndpointSlice"),
          toV1(NETWORKING, "Ingress|IngressClass", FROM_1_19),
          toV1(NETWORKING, "IPAddress|ServiceCIDR", NO_MARK),
          toV1("node.k8s.io/v1", "RuntimeClass"),
          toV1("policy/v1", "PodDisruptionBudget"),
          toV1("rbac.authorization.k8s.io/v1", ".*"),
          toV1("scheduling.k8s.io/v1", "PriorityClass"),
          toV1("storage.k8s.io/v1", "CSIDriver|StorageClass", FROM_1_19),
          toV1("storage.k8s.io/v1", "VolumeAttributesClass", NO_MARK),
          new Graduation("autoscaling/v2beta2", ".*", "autoscaling/v2", "autoscaling/v2"),
          new Graduation(
              "(apps|extensions)/v1beta[12]",
              "Deployment|.*Set|ControllerRevision",
              "apps/v1",
              "apps/v1"),
          new Graduation("extensions/v1beta1", "Ingress|NetworkPolicy", NETWORKING, FROM_1_19),
          new Graduation(
              "resource.k8s.io/v1beta2",
              "DeviceClass|ResourceClaim(Template)?|ResourceSlice",
              "resource.k8s.io/v1",
              "resource.k8s.io/v1"));

  private ServedVersions() {}

  private static Graduation toV1(String stable, String kinds) {
    return toV1(stable, kinds, stable);
  }

  private static Graduation toV1(String stable, String kinds, String mark) {
    return new Graduation(stable + "beta1", kinds, stable, mark);
  }

  /** {@return whether this is an alpha or beta version of a group of Kubernetes} */
  static boolean isUnstable(String apiVersion) {
    return UNSTABLE.matcher(apiVersion).matches();
  }

  /**
   * {@return a version with the same field numbers that the SDK knows} See each {@code
   * generated.proto}.
   */
  static String describedAs(String apiVersion, String kind) {
    if (kind.equals("ClusterTrustBundle")) {
      return "certificates.k8s.io/v1beta1";
    }
    if (!isUnstable(apiVersion) || apiVersion.matches("(apps|extensions|discovery.k8s.io)/.*")) {
      return apiVersion;
    }
    if (apiVersion.startsWith(FLOW_CONTROL)) {
      return FLOW_CONTROL + "v1";
    }
    return kind.equals("Ingress")
        ? "extensions/v1beta1"
        : find(apiVersion, kind).map(Graduation::stable).orElse(apiVersion);
  }

  /**
   * Converts to the stable version, unless the cluster may be too old for it.
   *
   * @param served whether the snapshot shows that its cluster serves a group version
   */
  static void convert(ObjectNode object, Predicate<String> served) {
    String stored = object.path("apiVersion").asText();
    if (!isUnstable(stored)) {
      return;
    }
    if (stored.startsWith(FLOW_CONTROL)) {
      object.put(
          "apiVersion",
          Stream.of("v1", "v1beta3", "v1beta2", "v1beta1", "v1alpha1")
              .map(FLOW_CONTROL::concat)
              .filter(served)
              .findFirst()
              .orElse(FLOW_CONTROL + "v1"));
      renameShares(object);
    }
    find(stored, object.path("kind").asText())
        .filter(found -> !served.test(stored) || served.test(found.mark()))
        .ifPresent(found -> BetaFields.convert(object.put("apiVersion", found.stable())));
  }

  /** Gives the shares of a priority level the name that they have in the object's version. */
  static void renameShares(ObjectNode object) {
    String version = object.path("apiVersion").asText();
    if (version.startsWith(FLOW_CONTROL)
        && object.at("/spec/limited") instanceof ObjectNode limited) {
      if (version.matches(".*/v1(beta3)?")) {
        move(limited, "assuredConcurrencyShares", limited, "nominalConcurrencyShares");
      } else {
        move(limited, "nominalConcurrencyShares", limited, "assuredConcurrencyShares");
      }
    }
    // v1 refuses this mark of v1beta3.
    if (version.equals(FLOW_CONTROL + "v1")
        && object.at("/metadata/annotations") instanceof ObjectNode annotations) {
      annotations.remove("flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares");
    }
  }

  private static Optional<Graduation> find(String apiVersion, String kind) {
    return GRADUATIONS.stream()
        .filter(each -> apiVersion.matches(each.stored()) && kind.matches(each.kinds()))
        .findFirst();
  }
}
