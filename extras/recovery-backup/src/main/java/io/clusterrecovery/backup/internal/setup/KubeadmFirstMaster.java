package io.clusterrecovery.backup.internal.setup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.Code;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.collect.Gaps;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.SitePlatform;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A first master that kubeadm gives its own certificates, from the authorities in a backup. Its
 * name and address may be new.
 */
record KubeadmFirstMaster(EmptyHosts site, KubeadmFiles files) implements FirstMaster {

  static final String CONFIGURATION = EmptyHost.FOLDER + "/kubeadm.yaml";

  /**
   * Where a person can put kubeadm's configuration if the backup has none. kubespray has it there
   * too.
   */
  private static final String BY_HAND = "/etc/kubernetes/kubeadm-config.yaml";

  static KubeadmFirstMaster of(EmptyHosts site) {
    Contents contents = site.contents();
    Manifest.Host old =
        contents.manifest().hosts().stream()
            .filter(host -> Gaps.hasControlPlane(contents.of(host.name())))
            .min(Comparator.comparing(host -> !host.name().equals(site.first().name())))
            .orElseThrow(() ->
                refused(
                    Code.BACKUP_UNFIT,
                    "The backup has the four manifests of the control plane from no master.",
                    "Use an older backup, whose gaps 'recover backup verify' shows with a key."));
    JsonNode configuration =
        contents
            .kubeadm()
            .or(() ->
                site.hosts()
                    .apply(site.first())
                    .read(BY_HAND)
                    .map(bytes -> new String(bytes, UTF_8)))
            .stream()
            .flatMap(text -> Stream.of(text.split("(?m)^---\\s*$", -1)))
            .flatMap(document -> YamlText.parse(document).stream())
            .filter(tree -> tree.path("kind").asText().equals("ClusterConfiguration"))
            .findFirst()
            .orElseThrow(() ->
                refused(
                    Code.BACKUP_UNFIT,
                    "The backup lacks kubeadm's ClusterConfiguration.",
                    "Put the one that the cluster was made with into %s on %s, with today's kubernetesVersion."
                        .formatted(BY_HAND, site.first().name())));
    return new KubeadmFirstMaster(
        site, new KubeadmFiles(old, contents.of(old.name()), configuration));
  }

  /** The further masters join as always, and so become like the first. */
  @Override
  public SitePlatform platform() {
    return site.cluster().platform().onSite(site.platformSettings(), site.first());
  }

  /** {@return the site's settings for a join of that master} */
  ObjectNode join(Master master) {
    String text =
        site.platformSettings()
            .yaml("join")
            .replace("{name}", master.name())
            .replace("{address}", master.address());
    return YamlText.parse(text)
        .map(ObjectNode.class::cast)
        .orElseGet(JsonNodeFactory.instance::objectNode);
  }

  /** {@return the addresses of the old masters} */
  List<String> oldAddresses() {
    return Stream.concat(
            site.contents().manifest().hosts().stream().map(Manifest.Host::address),
            site.cluster().hosts().stream().flatMap(host -> host.master().addresses().stream()))
        .filter(Master::isIpAddress)
        .distinct()
        .toList();
  }

  boolean endpointMoves() {
    return EndpointRules.moves(files.endpointHost(), oldAddresses(), site.first());
  }

  @Override
  public RecoveryStep<?> setUp() {
    return new MarkedStep(
        "set up %s from the %s".formatted(site.first().name(), site.source()),
        site,
        EmptyHost.Mark.READY,
        List.of(site.hosts().apply(site.first())),
        new KubeadmSetUp(this));
  }

  /**
   * The kubelet registers at the cluster's endpoint, so this step follows the correction of DNS.
   */
  @Override
  public void addSteps(LostMastersRecoveryBuilder<RestoreResult> recovery) {
    String taints = "note the old masters' taints";
    recovery
        .after(
            RecoveryPart.API,
            taints,
            found ->
                new MarkedStep(
                    taints,
                    site,
                    EmptyHost.Mark.TAINTS,
                    List.of(site.hosts().apply(site.first())),
                    new OldTaints(this)))
        .describe(taints, "keep them for the new masters");
    String name = "make %s a node".formatted(site.first().name());
    recovery
        .after(
            RecoveryPart.DNS,
            name,
            found ->
                new MarkedStep(
                    name,
                    site,
                    EmptyHost.Mark.FINISHED,
                    List.of(site.hosts().apply(site.first())),
                    new KubeadmNode(this)))
        .describe(
            name,
            (endpointMoves() ? "store the new endpoint in the cluster, " : "")
                + "wait until its kubelet registers, and mark it as a master");
  }

  @Override
  public EtcdSetup etcd() {
    return EmptyHosts.setup(files.old(), site.first().name());
  }

  @Override
  public Optional<Secret> credentials(String path) {
    return site.credentials(files.old(), path);
  }

  @Override
  public String toString() {
    return "kubeadm on " + site.first();
  }
}
