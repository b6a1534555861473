package io.clusterrecovery.etcd.internal.host;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The manifest of a static pod, as kubeadm writes them. Containers that somebody has put beside the
 * control plane's are left alone.
 *
 * @param pod the whole of it
 * @param index the container that the methods describe
 */
public record PodManifest(JsonNode pod, int index) {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  public static final Set<String> PROGRAMS =
      Set.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

  /**
   * {@return the manifest, or nothing if the text is none} Its container is the one that runs the
   * control plane's program, or the only one.
   */
  public static Optional<PodManifest> parse(String text) {
    List<PodManifest> all = ofEachContainer(text);
    return all.stream()
        .filter(one -> !one.command().isEmpty())
        .filter(one ->
            all.size() == 1
                || PROGRAMS.contains(
                    one.container().at("/command/0").asText().replaceFirst("^.*/", "")))
        .findFirst();
  }

  /** {@return the manifest once for each container; nothing if the text is no pod} */
  public static List<PodManifest> ofEachContainer(String text) {
    try {
      JsonNode pod = YAML.readTree(text);
      int containers =
          pod.path("kind").asText().equals("Pod") ? pod.at("/spec/containers").size() : 0;
      return IntStream.range(0, containers).mapToObj(index -> new PodManifest(pod, index)).toList();
    } catch (JsonProcessingException e) {
      return List.of();
    }
  }

  /** {@return why a file is unreadable or invalid} A parser's message could quote a secret. */
  public static Optional<String> failureOf(FileContent file) {
    return ofEachContainer(file.text()).isEmpty()
        ? Optional.of(
            file.failure()
                .orElse(
                    file.path() + " is not a valid manifest of a pod" + placeOfError(file.text())))
        : Optional.empty();
  }

  private static String placeOfError(String text) {
    try {
      return YAML.readTree(text).isMissingNode() ? ": it is empty" : "";
    } catch (JsonProcessingException e) {
      return e.getLocation() == null
          ? ""
          : ": its YAML breaks near line " + e.getLocation().getLineNr();
    }
  }

  public String containerName() {
    return container().path("name").asText();
  }

  /** The command line of its container. */
  public List<String> command() {
    List<String> command = new ArrayList<>();
    container().path("command").forEach(word -> command.add(word.asText()));
    container().path("args").forEach(word -> command.add(word.asText()));
    return command;
  }

  /**
   * {@return the value of a flag}
   *
   * @param name with its dashes, such as {@code --data-dir}
   */
  public Optional<String> flag(String name) {
    List<String> words = command();
    for (int i = words.size() - 1; i > 0; i--) {
      if (words.get(i).startsWith(name + "=")) {
        return Optional.of(words.get(i).substring(name.length() + 1));
      }
      if (words.get(i - 1).equals(name) && !words.get(i).startsWith("-")) {
        return Optional.of(words.get(i));
      }
    }
    return Optional.empty();
  }

  /** The variables of its container; one whose value is elsewhere has none here. */
  public Map<String, String> environment() {
    Map<String, String> variables = new LinkedHashMap<>();
    container()
        .path("env")
        .forEach(each -> variables.put(each.path("name").asText(), each.path("value").asText("?")));
    return variables;
  }

  /** {@return the ports of its startup and liveness probes, which may name them} */
  public List<Integer> probedPorts() {
    return fatalProbes()
        .map(this::portOf)
        .filter(JsonNode::isInt)
        .map(JsonNode::asInt)
        .distinct()
        .toList();
  }

  /**
   * {@return the URLs that those probes ask by HTTPS without any header, and so without a login}
   */
  public List<String> anonymousProbes() {
    return fatalProbes()
        .filter(probe ->
            probe.path("scheme").asText().equals("HTTPS")
                && probe.path("httpHeaders").isEmpty()
                && portOf(probe).isInt())
        .map(probe ->
            "https://%s:%s%s"
                .formatted(
                    IpAddresses.bracketed(probe.path("host").asText("127.0.0.1")),
                    portOf(probe).asInt(),
                    probe.path("path").asText()))
        .distinct()
        .toList();
  }

  private Stream<JsonNode> fatalProbes() {
    return Stream.of("/startupProbe/httpGet", "/livenessProbe/httpGet").map(container()::at);
  }

  private JsonNode portOf(JsonNode probe) {
    JsonNode port = probe.path("port");
    return container()
        .path("ports")
        .valueStream()
        .filter(named -> port.isTextual() && named.path("name").equals(port))
        .map(named -> named.path("containerPort"))
        .findFirst()
        .orElse(port);
  }

  /** {@return a field of the container's security context, or else of the pod's} */
  public JsonNode security(String field) {
    JsonNode own = container().path("securityContext").path(field);
    return own.isMissingNode() ? pod.at("/spec/securityContext").path(field) : own;
  }

  public String image() {
    return container().path("image").asText();
  }

  /** Where on the host a folder of the container is, if it is the host's. */
  public Optional<String> onHost(String inContainer) {
    for (JsonNode mount : container().path("volumeMounts")) {
      if (HostPath.isSame(mount.path("mountPath").asText(), inContainer)) {
        return hostPath(mount.path("name").asText());
      }
    }
    return Optional.empty();
  }

  /** Where on the host a file of the container is, if it is in a folder of the host's. */
  public Optional<String> fileOnHost(String inContainer) {
    int end = inContainer.length();
    while (end > 0) {
      Optional<String> folder = onHost(inContainer.substring(0, end));
      if (folder.isPresent()) {
        return Optional.of(folder.get().replaceFirst("/+$", "") + inContainer.substring(end));
      }
      end = inContainer.lastIndexOf('/', end - 1);
    }
    return Optional.empty();
  }

  /** {@return the files and folders of the host that the pod mounts} */
  public List<String> hostPaths() {
    return pod.at("/spec/volumes")
        .valueStream()
        .map(volume -> volume.at("/hostPath/path").asText().replaceFirst("/+$", ""))
        .filter(path -> path.startsWith("/"))
        .toList();
  }

  /** Folders in the container that are mounted in that one. */
  public List<String> mountsIn(String inContainer) {
    List<String> paths = new ArrayList<>();
    container().path("volumeMounts").forEach(each -> paths.add(each.path("mountPath").asText()));
    return paths.stream()
        .filter(path -> HostPath.isIn(inContainer, path) && !HostPath.isIn(path, inContainer))
        .toList();
  }

  /** The same manifest with one more flag, as YAML. */
  public String with(String flag) {
    JsonNode changed = pod.deepCopy();
    String where = container().path("args").isEmpty() ? "command" : "args";
    ((ArrayNode) changed.at("/spec/containers/%s/%s".formatted(index(), where))).add(flag);
    try {
      return YAML.writeValueAsString(changed);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("what was read as YAML can be written as it", e);
    }
  }

  private Optional<String> hostPath(String volume) {
    for (JsonNode each : pod.path("spec").path("volumes")) {
      if (each.path("name").asText().equals(volume)) {
        return Optional.of(each.path("hostPath").path("path").asText()).filter(p -> !p.isEmpty());
      }
    }
    return Optional.empty();
  }

  private JsonNode container() {
    return pod.at("/spec/containers").path(index);
  }

  /** Leaves out flags and variables, which may hold secrets. */
  @Override
  public String toString() {
    return "pod of " + containerName();
  }
}
