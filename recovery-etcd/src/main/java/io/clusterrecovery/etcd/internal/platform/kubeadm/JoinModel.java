package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodRules;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodService;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The master that new ones become like. Both recoveries join by it: that on empty hosts takes its
 * first master.
 */
public record JoinModel(RemoteHost host) {
  private static final String PATCHES = KubeadmJob.FOLDER + "/patches";
  private static final String OWN_PATCHES = HostScripts.load(JoinModel.class, "own-patches.sh");

  public Optional<String> readDataDirectory() {
    return StaticPodService.files(host).etcd().flatMap(StaticPodRules::dataDir);
  }

  Optional<DatabaseQuota> readQuota() {
    return StaticPodService.files(host)
        .etcd()
        .flatMap(etcd ->
            DatabaseQuota.ofFlag(StaticPodRules.settings(etcd).value("quota-backend-bytes")));
  }

  /**
   * Adds the copies, the tasks and the refusals. A plan must not ask for a caller's whole
   * configuration.
   */
  public void describe(List<JoiningMember> members, JoinSource source, Plan.Builder plan) {
    LivingSetUp.read(host)
        .ifPresentOrElse(
            old -> {
              LocalBalancers balancers = LocalBalancers.read(host).orElse(LocalBalancers.NONE);
              for (JoiningMember member : members) {
                balancers
                    .findGap(old.setUp().name(), member.name(), member.host())
                    .ifPresent(gap -> gap.addTo(plan));
                SetUpCopy copy = SetUpCopy.prepare(old, member);
                copy.refusals().forEach(plan::refuse);
                source
                    .master()
                    .flatMap(inviting ->
                        PreflightTrial.checkApiPort(
                            member, source.settings(member), old.setUp().port()))
                    .ifPresent(plan::refuse);
                copy.describe(
                    source
                        .master()
                        .flatMap(inviting ->
                            JoinConfigurationRules.configuration(source.settings(member)))
                        .orElse(MissingNode.getInstance()),
                    balancers,
                    plan);
              }
            },
            () -> plan.refuse(withoutManifests()));
  }

  private Refusal withoutManifests() {
    return new Refusal(
        Code.ETCD_CONFIG_UNSUPPORTED,
        "%s lacks a valid etcd.yaml or kube-apiserver.yaml, so the SDK cannot set a new master up like it."
            .formatted(labelOf(host)),
        "Put that manifest back into the kubelet's folder, and plan again.");
  }

  /** Gives the new host the files and patches, and returns the configuration that uses them. */
  Secret setUp(
      JoiningMember member,
      Secret given,
      List<String> initialCluster,
      RestorePaths paths,
      Optional<Duration> syncLimit,
      RunContext run) {
    Optional<LivingSetUp> read = LivingSetUp.read(host);
    InnerSteps.requireNone(read.isEmpty() ? List.of(withoutManifests()) : List.of(), run);
    LivingSetUp old = read.orElseThrow();
    SetUpCopy copy = SetUpCopy.prepare(old, member);
    List<JsonNode> documents = JoinConfigurationRules.documents(given);
    ObjectNode join = (ObjectNode) JoinConfigurationRules.joinIn(documents).orElseThrow();
    InnerSteps.requireNone(
        Stream.concat(copy.refusals().stream(), requirePatches(old, join).stream()).toList(), run);
    copy.carryOut(paths.runFolder());
    Optional<JsonNode> node =
        LivingSetUp.pod(old.setUp().manifests(), "etcd")
            .flag("--name")
            .flatMap(new KubeadmMaster(host)::readNode);
    new JoinDefaults(old.setUp(), Urls.host(member.peerUrl()), node, syncLimit).addTo(join);
    List<String> own =
        runScript(
                member.host(),
                "collecting the patches for kubeadm join",
                OWN_PATCHES,
                PATCHES,
                join.at("/patches/directory").asText())
            .out()
            .lines()
            .toList();
    new JoinPatches(
            old.setUp(),
            member.name(),
            member.peerUrl(),
            join.at("/controlPlane/localAPIEndpoint/bindPort").asInt(),
            paths.dataDir(),
            initialCluster)
        .beside(own)
        .forEach(
            (name, text) -> HostFile.write(member.host(), PATCHES + "/" + name, Secret.of(text)));
    JoinPatches.leftTo(own)
        .forEach(pod ->
            run.remains(
                "Compare %s.yaml on %s with that on %s. It has your JSON patches, and no edits that were made by hand."
                    .formatted(pod, member.name(), labelOf(host))));
    join.putObject("patches").put("directory", PATCHES);
    return Secret.of(
        documents.stream()
            .filter(JsonNode::isObject)
            .map(JsonNode::toString)
            .collect(Collectors.joining("\n---\n", "---\n", "\n")));
  }

  /** Patches came with v1beta3, in kubeadm 1.22. An older one only warns of the unknown field. */
  private Optional<Refusal> requirePatches(LivingSetUp old, JsonNode join) {
    return join.path("apiVersion").asText().matches(".*/v1beta[12]")
            && old.encryption().isPresent()
            && !new KubeadmMaster(host).configuresEncryption()
        ? Optional.of(
            new Refusal(
                Code.ENCRYPTION_KEY_MISSING,
                "This version of kubeadm takes no patches, so the new API server would lack the encryption of %s."
                    .formatted(labelOf(host)),
                "Add the flag encryption-provider-config and its volume to the ConfigMap kube-system/kubeadm-config, then run the step again."))
        : Optional.empty();
  }

  /**
   * {@return the files that a reset must put back on a host, because no join makes them} Another
   * cluster's are of no use.
   */
  List<String> findIrreplaceable(RemoteHost other) {
    if (KubeadmTraces.read(other).isForeignTo(KubeadmTraces.read(host))) {
      return List.of();
    }
    // kube-vip often mounts this one (kube-vip, issue 684).
    List<String> kept = new ArrayList<>(List.of("/etc/kubernetes/super-admin.conf"));
    LivingSetUp.read(host)
        .ifPresent(old ->
            old.signedElsewhere()
                .forEach(path ->
                    kept.add(
                        path.replace(old.setUp().certificates(), MasterSetUp.USUAL_CERTIFICATES))));
    // A kubelet writes only the path of its certificate there, so a person has made one that embeds
    // it.
    String login = "/etc/kubernetes/kubelet.conf";
    if (kept.contains("/etc/kubernetes/admin.conf")
        && FileContent.read(other, login)
            .filter(file -> file.text().contains("client-certificate-data"))
            .isPresent()) {
      kept.add(login);
    }
    return List.copyOf(kept);
  }
}
