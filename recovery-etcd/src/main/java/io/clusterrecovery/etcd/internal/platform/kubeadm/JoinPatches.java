package io.clusterrecovery.etcd.internal.platform.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostPath;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.setup.StartupDefinition;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The patches by which {@code kubeadm join} writes an old master's manifests: pure functions.
 * kubeadm applies patches in the order of their file names (kubeadm, {@code app/util/patches}).
 * These come before the user's.
 *
 * @param port that of the new API server
 * @param initialCluster all members, as {@code name=peerUrl}
 */
record JoinPatches(
    MasterSetUp setUp,
    String name,
    URI peerUrl,
    int port,
    String dataDirectory,
    List<String> initialCluster) {
  private static final String API = "kube-apiserver";
  private static final int CLIENT_PORT = 2379;
  private static final int METRICS_PORT = 2381;
  private static final Pattern OF_ONE_MEMBER =
      Pattern.compile(
          "--(name|initial-cluster(-state)?|initial-advertise-peer-urls|force-new-cluster)(=.*)?");

  /**
   * {@return the patches by their file names} A merge patch replaces each list whole.
   *
   * @param own the file names of the user's patches
   */
  Map<String, String> beside(List<String> own) {
    Map<String, String> patches = new TreeMap<>();
    for (String pod : MasterSetUp.CONTROL_PLANE) {
      if (setUp.manifests().containsKey(pod) && !leftTo(own).contains(pod)) {
        patches.put(
            pod + "!+merge.json",
            JsonNodeFactory.instance
                .objectNode()
                .set("spec", (pod.equals("etcd") ? etcd() : manifest(pod)).pod().path("spec"))
                .toString());
      }
    }
    if (own.stream().anyMatch(file -> file.startsWith(API))) {
      manifest(API)
          .flag(LivingSetUp.ENCRYPTION)
          .ifPresent(path -> enforceEncryption(path, patches));
    }
    return patches;
  }

  /**
   * {@return the pods that get only the user's patches} The old manifest may have a JSON patch
   * already, and a second one would add each volume twice.
   */
  static List<String> leftTo(List<String> own) {
    return MasterSetUp.CONTROL_PLANE.stream()
        .filter(
            pod -> own.stream().anyMatch(file -> file.startsWith(pod) && file.contains("+json.")))
        .toList();
  }

  private PodManifest manifest(String pod) {
    String text = setUp.manifestAt(pod, Urls.host(peerUrl));
    text = pod.equals(API) ? withPort(text, setUp.port(), port) : text;
    // kubeadm has no setting for etcd's ports (app/util/etcd), so other ones are one host's own.
    int peer = portIn("--initial-advertise-peer-urls", Urls.port(peerUrl));
    if (peer != Urls.port(peerUrl)) {
      text = withPort(text, peer, Urls.port(peerUrl));
      text = withPort(text, portIn("--listen-client-urls", CLIENT_PORT), CLIENT_PORT);
      text = withPort(text, portIn("--listen-metrics-urls", METRICS_PORT), METRICS_PORT);
    }
    return StartupDefinition.ofPod(pod, text).containers().get(0);
  }

  private int portIn(String flag, int usual) {
    return LocalClient.parse(LivingSetUp.pod(setUp.manifests(), "etcd").flag(flag).orElse(""))
        .stream()
        .map(Urls::port)
        .findFirst()
        .orElse(usual);
  }

  private static String withPort(String text, int from, int to) {
    return text.replaceAll("(?i)(port\"?[=:] ?|[\\w\\]]:)" + from + "\\b", "$1" + to);
  }

  private PodManifest etcd() {
    PodManifest etcd = manifest("etcd");
    List<String> old = etcd.command();
    ObjectNode container = containerOf(etcd);
    container.remove("args");
    ArrayNode command = container.putArray("command");
    boolean dropping = false;
    for (String word : old) {
      // A word without dashes is the value of the flag before it.
      dropping = word.startsWith("-") ? OF_ONE_MEMBER.matcher(word).matches() : dropping;
      if (!dropping) {
        command.add(
            word.startsWith("--advertise-client-urls=")
                ? word.replaceAll(
                    "//[a-zA-Z][\\w.-]*", "//" + IpAddresses.bracketed(Urls.host(peerUrl)))
                : word);
      }
    }
    command
        .add("--name=" + name)
        .add("--initial-advertise-peer-urls=" + peerUrl)
        .add("--initial-cluster=" + String.join(",", initialCluster))
        .add("--initial-cluster-state=existing");
    etcd.pod().at("/spec/volumes").findValues("hostPath").stream()
        .filter(volume -> volume.path("path").asText().equals(setUp.dataDirectory()))
        .forEach(volume -> ((ObjectNode) volume).put("path", dataDirectory));
    return etcd;
  }

  /**
   * These come after the user's patches. With the flag, an API server encrypts, or does not start.
   */
  private void enforceEncryption(String path, Map<String, String> patches) {
    PodManifest api = manifest(API);
    ObjectNode volumes = JsonNodeFactory.instance.objectNode();
    ObjectNode spec = volumes.putObject("spec");
    List<JsonNode> mounts =
        containerOf(api)
            .path("volumeMounts")
            .valueStream()
            .filter(mount -> HostPath.isIn(mount.path("mountPath").asText(), path))
            .toList();
    spec.putArray("containers")
        .addObject()
        .put("name", api.containerName())
        .putArray("volumeMounts")
        .addAll(mounts);
    spec.putArray("volumes")
        .addAll(
            api.pod()
                .at("/spec/volumes")
                .valueStream()
                .filter(volume ->
                    mounts.stream()
                        .anyMatch(mount -> mount.path("name").equals(volume.path("name"))))
                .toList());
    ArrayNode flag = JsonNodeFactory.instance.arrayNode();
    String container = "/spec/containers/" + api.index();
    flag.addObject()
        .put("op", "test")
        .put("path", container + "/name")
        .put("value", api.containerName());
    flag.addObject()
        .put("op", "add")
        .put("path", container + "/command/-")
        .put("value", LivingSetUp.ENCRYPTION + "=" + path);
    patches.put(API + "~+json.json", flag.toString());
    patches.put(API + "~+strategic.json", volumes.toString());
  }

  private static ObjectNode containerOf(PodManifest manifest) {
    return (ObjectNode) manifest.pod().at("/spec/containers/" + manifest.index());
  }
}
