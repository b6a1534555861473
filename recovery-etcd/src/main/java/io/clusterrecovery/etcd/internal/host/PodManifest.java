package io.clusterrecovery.etcd.internal.host;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The manifest of a static pod, as kubeadm writes them. Containers that somebody has put beside the
 * control plane's are left alone.
 *
 * @param pod the whole of it
 */
public record PodManifest(JsonNode pod) {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final Set<String> PROGRAMS =
      Set.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

  /** {@return the manifest, or nothing if the text is none} */
  public static Optional<PodManifest> parse(String text) {
    try {
      JsonNode pod = YAML.readTree(text);
      return Optional.of(new PodManifest(pod))
          .filter(m -> pod.path("kind").asText().equals("Pod"))
          .filter(m -> !m.command().isEmpty());
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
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
    return command().stream()
        .filter(word -> word.startsWith(name + "="))
        .map(word -> word.substring(name.length() + 1))
        .reduce((earlier, later) -> later);
  }

  /** The variables of its container; one whose value is elsewhere has none here. */
  public Map<String, String> environment() {
    Map<String, String> variables = new LinkedHashMap<>();
    container()
        .path("env")
        .forEach(each -> variables.put(each.path("name").asText(), each.path("value").asText("?")));
    return variables;
  }

  public String image() {
    return container().path("image").asText();
  }

  /** Where on the host a folder of the container is, if it is the host's. */
  public Optional<String> onHost(String inContainer) {
    for (JsonNode mount : container().path("volumeMounts")) {
      if (mount.path("mountPath").asText().equals(inContainer)) {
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
        return Optional.of(folder.get() + inContainer.substring(end));
      }
      end = inContainer.lastIndexOf('/', end - 1);
    }
    return Optional.empty();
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
    return containers().path(index());
  }

  /** Which container runs the control plane's program; if there is but one, that one. */
  private int index() {
    for (int i = 0; i < containers().size(); i++) {
      String program = containers().path(i).path("command").path(0).asText();
      if (PROGRAMS.contains(program.substring(program.lastIndexOf('/') + 1))) {
        return i;
      }
    }
    return containers().size() == 1 ? 0 : -1;
  }

  private JsonNode containers() {
    return pod.path("spec").path("containers");
  }
}
