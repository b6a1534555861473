package io.clusterrecovery.k8s.internal.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** Finds the addresses at which nodes and users reach the API; never judges. */
public record EndpointObserver(RemoteHost survivor, KubeApi api) {
  static final String CLUSTER_INFO = "the ConfigMap cluster-info";
  private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(5);

  /** Where kubeadm, OpenShift and set-ups by hand keep the kubeconfigs of a node. */
  private static final List<String> KUBECONFIGS =
      List.of(
          "/etc/kubernetes/admin.conf",
          "/etc/kubernetes/kubelet.conf",
          "/etc/kubernetes/kubeconfig",
          "/var/lib/kubelet/kubeconfig");

  /** {@return the endpoints in the survivor's files} Works without the API. */
  public List<Endpoint> onSurvivor() {
    return merged(
        KUBECONFIGS.stream()
            .flatMap(path -> read(path).flatMap(text -> ofKubeconfig(text, path, true)).stream()));
  }

  /** {@return these, and the endpoints that hosts join by and that the client has} */
  public List<Endpoint> all() {
    Stream<Optional<Endpoint>> others =
        Stream.of(
            clusterInfo().flatMap(text -> ofKubeconfig(text, CLUSTER_INFO, false)),
            endpoint(api.address(), "the kubeconfig of this recovery", false, Map.of())
                .filter(own -> !own.isLoopback()));
    return merged(Stream.concat(onSurvivor().stream(), others.flatMap(Optional::stream)));
  }

  private static List<Endpoint> merged(Stream<Endpoint> found) {
    Map<String, Endpoint> byAddress = new LinkedHashMap<>();
    found.forEach(one -> byAddress.merge(one.toString(), one, Endpoint::and));
    return List.copyOf(byAddress.values());
  }

  /** A path can be a folder, as a container runtime leaves it for a missing file. */
  private Optional<String> read(String path) {
    try {
      return survivor.read(path).map(bytes -> new String(bytes, UTF_8));
    } catch (RefusedException e) {
      if (e.code() != Code.FILE_UNREADABLE && e.code() != Code.FILE_TOO_LARGE) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Only kubeadm makes this ConfigMap, and the client may not be allowed to read it. */
  private Optional<String> clusterInfo() {
    String path = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
    return ApiFailure.unless(
            failure -> failure.status() == 403 || failure.status() == 404, () -> api.get(path))
        .map(reply -> JsonDocument.text(reply.body(), "data", "kubeconfig"));
  }

  /** The cluster of the current context; {@code cluster-info} has one cluster and no context. */
  private Optional<Endpoint> ofKubeconfig(String text, String place, boolean ofNodes) {
    Map<?, ?> config = parsed(text);
    Object wanted =
        entry(config, "context", config.get("current-context"))
            .map(context -> (Object) context.get("cluster"))
            .orElse(null);
    return entry(config, "cluster", wanted)
        .flatMap(cluster -> endpoint(text(cluster, "server"), place, ofNodes, cluster));
  }

  private static Map<?, ?> parsed(String text) {
    try {
      Object config = new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
      return config instanceof Map<?, ?> map ? map : Map.of();
    } catch (YAMLException e) {
      // Nobody reaches the API by a file that is not a kubeconfig.
      return Map.of();
    }
  }

  private static Optional<Map<?, ?>> entry(Map<?, ?> config, String kind, @Nullable Object name) {
    for (Object each : config.get(kind + "s") instanceof List<?> list ? list : List.of()) {
      if (each instanceof Map<?, ?> named
          && (name == null || name.equals(named.get("name")))
          && named.get(kind) instanceof Map<?, ?> entry) {
        return Optional.of(entry);
      }
    }
    return Optional.empty();
  }

  private Optional<Endpoint> endpoint(
      String server, String place, boolean ofNodes, Map<?, ?> cluster) {
    String name = text(cluster, "tls-server-name");
    // The SDK always checks certificates, so its failure says nothing of a client that does not.
    boolean comparable = !text(cluster, "insecure-skip-tls-verify").equals("true");
    return Optional.ofNullable(HttpUrl.parse(server))
        .map(url ->
            new Endpoint(
                url,
                List.of(place),
                ofNodes && comparable,
                authorities(cluster),
                name.isEmpty() ? url.host() : name,
                addresses(url.host())));
  }

  private String authorities(Map<?, ?> cluster) {
    String file = text(cluster, "certificate-authority");
    try {
      return file.startsWith("/")
          ? read(file).orElse("")
          : new String(
              Base64.getMimeDecoder().decode(text(cluster, "certificate-authority-data")), UTF_8);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  private Set<String> addresses(String host) {
    if (Endpoint.isAddress(host)) {
      return Set.of(host);
    }
    return NameLookup.findOrNote(survivor, host, LOOKUP_LIMIT).stream()
        .map(MasterIdentity::normalize)
        .collect(Collectors.toSet());
  }

  private static String text(Map<?, ?> fields, String name) {
    return Objects.toString(fields.get(name), "").strip();
  }
}
