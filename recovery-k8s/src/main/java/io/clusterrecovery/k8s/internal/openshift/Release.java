package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The release of OpenShift, 4 or later, that a cluster runs, or is being updated to.
 *
 * @param version such as {@code 4.18.3}
 * @param major such as 4
 * @param minor such as 18
 */
public record Release(String version, int major, int minor) {
  private static final Pattern VERSION = Pattern.compile("([4-9])\\.(\\d{1,4})(\\D.*)?");

  /** {@return it, unless this is not OpenShift 4 or later} */
  public static Optional<Release> of(KubeApi api) {
    return ApiResource.CLUSTER_VERSIONS.find(api, "version").flatMap(Release::read);
  }

  /** A restored object may name no release to update to. */
  static Optional<Release> read(JsonObject clusterVersion) {
    String desired = JsonDocument.text(clusterVersion, "status", "desired", "version");
    return JsonDocument.objects(clusterVersion, "status", "history").stream()
        .filter(update -> JsonDocument.text(update, "state").equals("Completed"))
        .map(update -> JsonDocument.text(update, "version"))
        .findFirst()
        .or(() -> Optional.of(desired))
        .flatMap(Release::of);
  }

  private static Optional<Release> of(String version) {
    Matcher parts = VERSION.matcher(version);
    return parts.matches()
        ? Optional.of(
            new Release(
                version, Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** {@return whether it is older than OpenShift 4 with this minor number} */
  public boolean isBefore(int minorOf4) {
    return major == 4 && minor < minorOf4;
  }

  @Override
  public String toString() {
    return version;
  }
}
