package io.clusterrecovery.backup.internal.collect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The manifest of a static pod. */
public record StaticPod(MasterFile file, JsonNode tree) {
  /** Where kubeadm's kubelet looks for manifests. */
  public static final String FOLDER = "/etc/kubernetes/manifests/";

  /** The pods that kubeadm writes, etcd and the API server first. */
  public static final List<String> CONTROL_PLANE =
      List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  /**
   * {@return the pods among a master's files} Copies such as {@code etcd.yaml.bak} are left out.
   */
  public static List<StaticPod> among(List<MasterFile> files) {
    return files.stream()
        .filter(
            file ->
                file.path().equals(FOLDER + file.name())
                    && file.name().matches("[^.].*\\.(ya?ml|json)"))
        .flatMap(file -> of(file).stream())
        .toList();
  }

  /** {@return the pod in a file, if there is one} */
  public static Optional<StaticPod> of(MasterFile file) {
    return parse(file.text())
        .filter(tree -> tree.path("kind").asText().equals("Pod"))
        .map(tree -> new StaticPod(file, tree));
  }

  /**
   * {@return the tree of a YAML text; empty if it has none} A parser's message could quote a
   * secret.
   */
  public static Optional<JsonNode> parse(String yaml) {
    try {
      return Optional.ofNullable(YAML.readTree(yaml)).filter(JsonNode::isObject);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** {@return the name of its file without the suffix} */
  public String name() {
    return file.name().replaceFirst("\\.\\w+$", "");
  }

  /** {@return the flags of its containers, such as {@code --name=m0}} */
  public List<String> flags() {
    return containers()
        .flatMap(one -> Stream.concat(items(one.path("command")), items(one.path("args"))))
        .map(JsonNode::asText)
        .filter(word -> word.startsWith("--"))
        .toList();
  }

  /** {@return the value of a flag, by its name without dashes} */
  public Optional<String> flag(String name) {
    return flags().stream()
        .filter(flag -> flag.startsWith("--" + name + "="))
        .map(flag -> flag.substring(name.length() + 3))
        .reduce((first, last) -> last);
  }

  /** {@return the files and folders of the host that it mounts} */
  public List<String> mounted() {
    return items(tree.at("/spec/volumes"))
        .map(StaticPod::hostPath)
        .filter(Places::isPlain)
        .toList();
  }

  /** {@return the paths on the host that it mounts, or that its flags name} */
  List<String> named() {
    return Stream.concat(
            mounted().stream(),
            flags().stream()
                .flatMap(flag -> onHost(flag.substring(flag.indexOf('=') + 1)).stream()))
        .toList();
  }

  /** {@return where a path of the container is on the host} The longest mount counts. */
  public Optional<String> onHost(String path) {
    return containers()
        .flatMap(one -> items(one.path("volumeMounts")))
        .filter(mount -> Places.isIn(path, mountPath(mount)))
        .max(Comparator.comparingInt(mount -> mountPath(mount).length()))
        .flatMap(
            mount ->
                items(tree.at("/spec/volumes"))
                    .filter(volume -> volume.path("name").equals(mount.path("name")))
                    .map(volume -> hostPath(volume) + path.substring(mountPath(mount).length()))
                    .findFirst())
        .filter(Places::isPlain);
  }

  /** {@return the image of its first container} */
  public String image() {
    return tree.at("/spec/containers/0/image").asText();
  }

  private static String mountPath(JsonNode mount) {
    return mount.path("mountPath").asText().replaceFirst("/+$", "");
  }

  private static String hostPath(JsonNode volume) {
    return volume.at("/hostPath/path").asText().replaceFirst("/+$", "");
  }

  private Stream<JsonNode> containers() {
    return items(tree.at("/spec/containers"));
  }

  private static Stream<JsonNode> items(JsonNode list) {
    return StreamSupport.stream(list.spliterator(), false);
  }

  /** Its flags may hold secrets. */
  @Override
  public String toString() {
    return file.path();
  }
}
