package io.clusterrecovery.backup.internal.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.Master;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.backup.internal.collect.Gaps;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.etcd.HostComponent;
import io.clusterrecovery.internal.shared.IpAddresses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
  private static final String KUBELET = "/var/lib/kubelet/config.yaml";

  /**
   * kubeadm makes these for each master, and keeps existing ones without a warning (kubeadm, {@code
   * app/phases/certs}).
   */
  private static final Pattern OF_ONE_MASTER =
      Pattern.compile(
          "(apiserver|apiserver-kubelet-client|apiserver-etcd-client|front-proxy-client|etcd/(server|peer|healthcheck-client))\\.(crt|key)");

  private static final Pattern OF_KUBEADM =
      Pattern.compile(
          "/etc/kubernetes/((super-admin|admin|kubelet|bootstrap-kubelet|controller-manager|scheduler)\\.conf|manifests/.*)|/var/lib/kubelet/.*|/etc/systemd/.*");

  /** kubeadm writes these flags of etcd itself (kubeadm, {@code app/phases/etcd/local.go}). */
  private static final Pattern ETCD_FLAG =
      Pattern.compile(
          "--(name|data-dir|initial-.*|(advertise|listen)-(client|peer|metrics)-urls|(peer-)?(cert-file|key-file|trusted-ca-file|client-cert-auth)|snapshot-count=10000|feature-gates=InitialCorruptCheck=true|experimental-initial-corrupt-check|(experimental-)?watch-progress-notify-interval=5s)(=.*)?");

  List<HostComponent> pods() {
    return Components.pods(files);
  }

  HostComponent pod(String name) {
    return pods().stream().filter(pod -> pod.name().equals(name)).findFirst().orElseThrow();
  }

  List<HostComponent> furtherPods() {
    return pods().stream().filter(pod -> !Components.CONTROL_PLANE.contains(pod.name())).toList();
  }

  MasterFile source(HostComponent pod) {
    return file(pod.file()).orElseThrow();
  }

  String certificates() {
    return Gaps.certificates(Optional.of(configuration.toString()));
  }

  String dataDirectory() {
    HostComponent etcd = pod("etcd");
    return etcd.flag("data-dir").flatMap(etcd::onHost).orElse("/var/lib/etcd");
  }

  List<String> identityPaths() {
    return Gaps.IDENTITY.stream().map(name -> certificates() + "/" + name).toList();
  }

  Optional<MasterFile> file(String path) {
    return files.stream().filter(file -> file.path().equals(path)).findFirst();
  }

  /**
   * {@return the files that the pods mount, and that kubeadm neither makes nor copies} The
   * encryption configuration is one.
   */
  List<MasterFile> shared() {
    List<String> mounted = pods().stream().flatMap(pod -> pod.mounted().stream()).toList();
    String prefix = certificates() + "/";
    return files.stream()
        .filter(file -> mounted.stream().anyMatch(place -> Places.isIn(file.path(), place)))
        .filter(
            file ->
                !OF_KUBEADM.matcher(file.path()).matches()
                    && !identityPaths().contains(file.path()))
        .filter(
            file ->
                !(file.path().startsWith(prefix)
                    && OF_ONE_MASTER.matcher(file.path().substring(prefix.length())).matches()))
        .toList();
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
    String text = IpAddresses.replaceIn(source(pod).text(), old.address(), master.address());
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
   * {@return the patches by which {@code kubeadm join} writes the old manifests too, by their file
   * names} A merge patch replaces a list whole (kubernetes.io, "Customizing components with the
   * kubeadm API"). etcd keeps kubeadm's flags for the join.
   */
  Map<String, String> patches(Master master) {
    Map<String, String> patches = new TreeMap<>();
    for (String name : Components.CONTROL_PLANE.subList(1, Components.CONTROL_PLANE.size())) {
      JsonNode spec = YamlText.parse(manifest(pod(name), master).text()).orElseThrow().path("spec");
      patches.put(
          name + "+merge.json", JsonNodeFactory.instance.objectNode().set("spec", spec).toString());
    }
    HostComponent etcd = Components.pod(manifest(pod("etcd"), master));
    ArrayNode changes = JsonNodeFactory.instance.arrayNode();
    changes
        .addObject()
        .put("op", "replace")
        .put("path", "/spec/containers/0/image")
        .put("value", etcd.image());
    JsonNode configured = configuration.at("/etcd/local/extraArgs");
    etcd.command().stream()
        .filter(flag -> flag.startsWith("--") && !ETCD_FLAG.matcher(flag).matches())
        .filter(flag -> !isConfigured(configured, flag.substring(2).split("=", 2)))
        .forEach(
            flag ->
                changes
                    .addObject()
                    .put("op", "add")
                    .put("path", "/spec/containers/0/command/-")
                    .put("value", flag));
    patches.put("etcd+json.json", changes.toString());
    return patches;
  }

  /** {@code extraArgs} is a map up to v1beta3, and a list of names and values since. */
  private static boolean isConfigured(JsonNode extraArgs, String[] flag) {
    String value = flag.length > 1 ? flag[1] : "";
    return extraArgs.path(flag[0]).asText("\0").equals(value)
        || extraArgs.findParents("name").stream()
            .anyMatch(
                arg ->
                    arg.path("name").asText().equals(flag[0])
                        && arg.path("value").asText().equals(value));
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
        .put(
            "bindPort", Integer.parseInt(pod("kube-apiserver").flag("secure-port").orElse("6443")));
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
            .flatMap(
                file ->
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
