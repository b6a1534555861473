package io.clusterrecovery.backup.internal.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.Master;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.backup.internal.collect.Gaps;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.etcd.HostComponent;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a lost kubeadm master, as a new master needs them: pure functions. The manifests are
 * the old ones with the new name and address, since changes by hand exist nowhere else.
 *
 * @param old the master whose files these are
 * @param configuration kubeadm's {@code ClusterConfiguration}
 */
record KubeadmFiles(Manifest.Host old, List<MasterFile> files, JsonNode configuration) {
  static final String KUBELET = "/var/lib/kubelet/config.yaml";

  private static final String KUBELET_FLAGS =
      "/var/lib/kubelet/kubeadm-flags\\.env|/etc/(default|sysconfig)/kubelet|/etc/systemd/system/kubelet\\.service\\.d/.*";

  MasterSetUp setUp() {
    List<HostComponent> pods = pods();
    return new MasterSetUp(
        old.name(),
        List.of(old.address()),
        certificates(),
        dataDirectory(),
        Integer.parseInt(pod("kube-apiserver").flag("secure-port").orElse("6443")),
        pods.stream()
            .collect(
                Collectors.toMap(
                    HostComponent::name, pod -> source(pod).text(), (one, other) -> one)),
        pods.stream().flatMap(pod -> pod.mounted().stream()).toList(),
        MasterSetUp.findKubeletFlags(
            files.stream()
                .filter(file -> file.path().matches(KUBELET_FLAGS))
                .map(MasterFile::text)
                .collect(Collectors.joining("\n"))));
  }

  List<HostComponent> pods() {
    return Components.pods(files);
  }

  HostComponent pod(String name) {
    return pods().stream().filter(pod -> pod.name().equals(name)).findFirst().orElseThrow();
  }

  List<HostComponent> furtherPods() {
    return pods().stream().filter(pod -> !MasterSetUp.CONTROL_PLANE.contains(pod.name())).toList();
  }

  MasterFile source(HostComponent pod) {
    return file(pod.file()).orElseThrow();
  }

  String certificates() {
    return Gaps.certificates(Optional.of(configuration.toString()));
  }

  String dataDirectory() {
    HostComponent etcd = pod("etcd");
    return etcd.flag("data-dir").flatMap(etcd::onHost).orElse(MasterSetUp.USUAL_DATA);
  }

  Optional<MasterFile> file(String path) {
    return files.stream().filter(file -> file.path().equals(path)).findFirst();
  }

  List<MasterFile> shared() {
    MasterSetUp setUp = setUp();
    return files.stream().filter(file -> setUp.isShared(file.path())).toList();
  }

  /**
   * {@return the name or address at which workers look for the API} Without a setting, that is the
   * only master's.
   */
  String endpointHost() {
    String endpoint = configuration.path("controlPlaneEndpoint").asText();
    return endpoint.isEmpty()
        ? old.address()
        : endpoint.replaceFirst("^\\[(.*)].*|^([^:]*):\\d+$", "$1$2");
  }

  boolean hasEndpoint() {
    return !configuration.path("controlPlaneEndpoint").asText().isEmpty();
  }

  /** {@return a pod's manifest for a new master} */
  MasterFile manifest(HostComponent pod, Master master) {
    String text = setUp().manifestAt(pod.name(), master.address());
    if (pod.name().equals("etcd")) {
      String peer =
          Components.pod(source(pod).with(text)).flag("initial-advertise-peer-urls").orElse("");
      text =
          text.replaceAll("--name=[^\\s\"']+", Matcher.quoteReplacement("--name=" + master.name()))
              .replaceAll(
                  "--initial-cluster=[^\\s\"']+",
                  Matcher.quoteReplacement("--initial-cluster=" + master.name() + "=" + peer));
    }
    return source(pod).with(text);
  }

  /** {@return whether the text has that address, other than as a part of a longer one} */
  static boolean mentions(String text, String address) {
    return !IpAddresses.replaceIn(text, address, "").equals(text);
  }

  /**
   * {@return the file for {@code kubeadm init phase}}
   *
   * @param join the site's settings for a join of that master
   * @param moves whether the master's address becomes the cluster's endpoint
   */
  String initConfiguration(Master master, JsonNode join, boolean moves) {
    String version = configuration.path("apiVersion").asText();
    ObjectNode init =
        JsonNodeFactory.instance
            .objectNode()
            .put("apiVersion", version)
            .put("kind", "InitConfiguration");
    init.putObject("localAPIEndpoint")
        .put("advertiseAddress", master.address())
        .put("bindPort", setUp().port());
    init.withObjectProperty("nodeRegistration")
        .setAll(
            join.path("nodeRegistration") instanceof ObjectNode given ? given : init.objectNode());
    init.withObjectProperty("nodeRegistration").put("name", master.name());
    ObjectNode cluster = configuration.deepCopy();
    // Old kubeconfigs check the certificate for the old endpoint, also through a tunnel.
    cluster.withObjectProperty("apiServer").withArrayProperty("certSANs").add(endpointHost());
    if (moves && hasEndpoint()) {
      cluster.put(
          "controlPlaneEndpoint",
          IpAddresses.replaceIn(
              configuration.path("controlPlaneEndpoint").asText(),
              endpointHost(),
              master.address()));
    }
    Optional<JsonNode> kubelet =
        file(KUBELET)
            .flatMap(file ->
                YamlText.parse(
                    IpAddresses.replaceIn(file.text(), old.address(), master.address())));
    return Stream.concat(Stream.of(init, cluster), kubelet.stream())
        .map(JsonNode::toString)
        .collect(Collectors.joining("\n---\n", "---\n", "\n"));
  }

  /** {@return whether kubelets ask for their serving certificates} */
  boolean hasServingRequests() {
    return file(KUBELET)
        .flatMap(file -> YamlText.parse(file.text()))
        .filter(tree -> tree.path("serverTLSBootstrap").asBoolean())
        .isPresent();
  }

  @Override
  public String toString() {
    return "files of " + old.name();
  }
}
