package io.clusterrecovery.backup.internal.setup;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.backup.internal.collect.Gaps;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.site.ClusterDescription;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Puts together what a backup would hold, from a plain snapshot and the keys that a person has put
 * on the first host. Changes nothing.
 */
public final class SnapshotSetUp {
  /** The format of a manifest that no archive has. */
  static final int FORMAT = 0;

  private static final String LOGIN =
      ToolFolders.IN_PATH + HostScripts.load(SnapshotSetUp.class, "make-login.sh");
  private static final String OTHERWISE =
      "make a new cluster on that host with kubeadm, and run 'recover diagnose' with the snapshot.";

  private SnapshotSetUp() {}

  public static EmptyHosts read(
      ClusterDescription cluster,
      Path file,
      List<Master> masters,
      Function<Master, RemoteHost> hosts) {
    Snapshot snapshot = Snapshot.inspect(file);
    try {
      return new EmptyHosts(
          cluster,
          contents(
              snapshot, cluster.platform().name(), masters.get(0), hosts.apply(masters.get(0))),
          snapshot.sha256(),
          masters,
          hosts);
    } finally {
      snapshot.release();
    }
  }

  private static Contents contents(
      Snapshot snapshot, String platform, Master first, RemoteHost host) {
    StoredMaster stored = StoredMaster.in(snapshot);
    String old = stored.choose(first.name()).orElseThrow(() -> lacks("the four pods of a master"));
    JsonNode configuration =
        stored
            .text("ClusterConfiguration")
            .flatMap(YamlText::parse)
            .orElseThrow(() -> lacks("the ConfigMap kubeadm-config"));
    List<MasterFile> files = new ArrayList<>(stored.manifests(old));
    String pki = Gaps.certificates(Optional.of(configuration.toString()));
    requireKeys(host, pki, stored.text("ca.crt"));
    String address =
        Components.pods(files).stream()
            .flatMap(pod -> pod.flag("advertise-address").stream())
            .findFirst()
            .orElse(first.address());
    List<String> etcdClient =
        List.of(
            pki + "/etcd/ca.crt",
            pki + "/apiserver-etcd-client.crt",
            pki + "/apiserver-etcd-client.key");

    // The run reaches etcd and the API with these until the host has its own.
    BiConsumer<String, Secret> add =
        (path, content) -> files.add(new MasterFile(old, path, 0600, "root:root", content));
    add.accept(
        "/etc/kubernetes/admin.conf", Secret.of(makeLogin(host, configuration, address, pki)));
    addEtcdClient(makeLogin(host, configuration, address, pki + "/etcd"), etcdClient, add);
    stored.text("kubelet").ifPresent(text -> add.accept(KubeadmFiles.KUBELET, Secret.of(text)));

    MasterSetUp setUp =
        new KubeadmFiles(describe(old, address, etcdClient, List.of()), files, configuration)
            .setUp();
    List<String> byKubeadm =
        Components.pods(files).stream()
            .flatMap(pod -> pod.requiredFiles().stream())
            .filter(path -> !setUp.isShared(path))
            .toList();
    String gap =
        "%s gets these static pods of %s from the snapshot, which has no signature: %s. A snapshot lacks the kubelet's flags."
            .formatted(
                first.name(), old, String.join(", ", new TreeSet<>(setUp.manifests().keySet())));
    return new Contents(
        new Manifest(
            FORMAT,
            "",
            Instant.EPOCH.toString(),
            snapshot.contents().revision(),
            false,
            platform,
            old,
            Map.of(),
            List.of(gap),
            List.of(describe(old, address, etcdClient, byKubeadm)),
            List.of(new Manifest.Entry(Contents.SNAPSHOT, snapshot.size(), snapshot.sha256()))),
        files,
        Optional.of(configuration.toString()));
  }

  /**
   * Takes etcd's client certificate and key out of a kubeconfig that etcd's authority has signed.
   */
  private static void addEtcdClient(
      String kubeconfig, List<String> paths, BiConsumer<String, Secret> add) {
    JsonNode user = YamlText.parse(kubeconfig).orElseThrow().at("/users/0/user");
    Base64.Decoder base64 = Base64.getDecoder();
    add.accept(
        paths.get(1), Secret.of(base64.decode(user.path("client-certificate-data").asText())));
    add.accept(paths.get(2), Secret.of(base64.decode(user.path("client-key-data").asText())));
  }

  private static Manifest.Host describe(
      String name, String address, List<String> etcdClient, List<String> absent) {
    return new Manifest.Host(
        name,
        address,
        name,
        "",
        etcdClient,
        true,
        "",
        "",
        List.of(),
        List.of(),
        new Manifest.Layout(List.of(), absent, List.of(), List.of()));
  }

  static void requireKeys(RemoteHost host, String pki, Optional<String> authority) {
    List<String> missing =
        MasterSetUp.IDENTITY.stream()
            .filter(name -> host.read(pki + "/" + name).isEmpty())
            .toList();
    String advice =
        "Copy that folder of an old master there, and plan again. Without a copy, " + OTHERWISE;
    if (!missing.isEmpty()) {
      throw Refusals.refused(
          Code.BACKUP_UNFIT,
          "A snapshot has no keys, and %s on %s lacks %s."
              .formatted(pki, labelOf(host), String.join(", ", missing)),
          advice);
    }
    List<String> own =
        Certificates.bodiesIn(new String(host.read(pki + "/ca.crt").orElseThrow(), UTF_8));
    if (authority
        .filter(stored -> Collections.disjoint(own, Certificates.bodiesIn(stored)))
        .isPresent()) {
      throw Refusals.refused(
          Code.SNAPSHOT_OF_OTHER_CLUSTER,
          "%s on %s has another authority than the snapshot's cluster."
              .formatted(pki, labelOf(host)),
          advice);
    }
  }

  private static String makeLogin(
      RemoteHost host, JsonNode configuration, String address, String authorityFolder) {
    ObjectNode cluster =
        configuration.<ObjectNode>deepCopy().put("certificatesDir", authorityFolder);
    ObjectNode init =
        cluster
            .objectNode()
            .put("apiVersion", cluster.path("apiVersion").asText())
            .put("kind", "InitConfiguration");
    init.putObject("localAPIEndpoint").put("advertiseAddress", address);
    init.putObject("nodeRegistration").put("criSocket", "unix:///none");
    return HostCommands.read(
            host,
            "making a login with kubeadm",
            HostScripts.sh(LOGIN)
                .asRoot()
                .stdin(Secret.of("---\n%s\n---\n%s\n".formatted(init, cluster))))
        .orRefuse()
        .orElseThrow();
  }

  private static RefusedException lacks(String what) {
    return Refusals.refused(
        Code.BACKUP_UNFIT,
        "The snapshot lacks %s in unencrypted form, so it cannot set an empty host up."
            .formatted(what),
        "Use a backup. Or keep the workers away, " + OTHERWISE);
  }
}
