package io.clusterrecovery.backup.internal.setup;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.backup.internal.collect.Omissions;
import io.clusterrecovery.backup.internal.setup.MarkedStep.Work;
import io.clusterrecovery.etcd.HostComponent;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.master.KubeadmPreflight;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives the first host keys, certificates, manifests and a kubelet.
 *
 * <p>The manifests of etcd and the API server go to the run's folder, where a restore keeps them
 * while etcd is stopped. So not even a reboot starts an etcd without data: that would found an
 * empty cluster, and workers would end all pods.
 */
record KubeadmSetUp(KubeadmFirstMaster first) implements MarkedStep.Planning {
  private static final String CLEAR = HostScripts.load(KubeadmSetUp.class, "clear-kubeadm.sh");
  private static final String PULL =
      ToolFolders.IN_PATH + HostScripts.load(KubeadmSetUp.class, "pull-image.sh");
  private static final List<String> PARKED = MasterSetUp.CONTROL_PLANE.subList(0, 2);

  @Override
  public List<Work> plan(Optional<String> markedBy, RunContext run, Plan.Builder plan) {
    EmptyHosts site = first.site();
    KubeadmFiles files = first.files();
    EmptyHostFacts look =
        host()
            .look(
                files.dataDirectory(),
                Stream.concat(
                    KubeadmHostRules.questions(), Stream.of("resolve:" + files.endpointHost())));
    if (MarkedStep.isReady(markedBy, look, run)) {
      return List.of();
    }
    KubeadmHostRules rules =
        new KubeadmHostRules(
            site.first(),
            look,
            files.configuration().path("kubernetesVersion").asText(),
            site.platformSettings().path("etcdutl").isPresent());
    rules.refusals().forEach(plan::refuse);
    look.refusals(site.first(), site.contents().manifest()).forEach(plan::refuse);
    List<MasterFile> identity = identity(plan);
    requireLacking(plan);
    site.permissions().warning(installed(identity)).ifPresent(plan::warn);
    tell(look, plan);
    return List.of(
        Work.of(
            "check",
            "run kubeadm's checks, and pull the images",
            site.first(),
            acting -> check(rules, acting)),
        Work.of(
            "keys", "install the cluster's keys", site.first(), acting -> installKeys(identity)),
        Work.of(
            "certificates",
            "let kubeadm make certificates and kubeconfigs",
            site.first(),
            acting -> {
              phase("certs", "all");
              phase("kubeconfig", "all");
            }),
        Work.of(
            "manifests",
            "write the manifests of " + files.old().name() + ", and start the kubelet",
            site.first(),
            this::writeManifests));
  }

  /**
   * Without a key, kubeadm would make a new one and succeed. An external CA's key may be on the
   * host.
   */
  private List<MasterFile> identity(Plan.Builder plan) {
    List<MasterFile> found = new ArrayList<>();
    for (String path : first.files().setUp().identityPaths()) {
      first.site().contents().files().stream()
          .filter(file -> file.path().equals(path))
          .min(Comparator.comparing(file -> !file.host().equals(first.files().old().name())))
          .or(() ->
              host()
                  .remote()
                  .read(path)
                  .map(bytes -> new MasterFile("", path, 0600, "root:root", Secret.of(bytes))))
          .ifPresentOrElse(
              found::add,
              () ->
                  plan.refuse(
                      Code.BACKUP_UNFIT,
                      "The backup lacks %s, as with an external CA.".formatted(path),
                      "Put that file on %s, at that path. Then plan again."
                          .formatted(first.site().first().name())));
    }
    return found;
  }

  /** Without such a file, an API server does not start, or cannot read Secrets. */
  private void requireLacking(Plan.Builder plan) {
    List<String> lacking = Omissions.lacking(first.site().contents(), first.files().old());
    for (Master master : lacking.isEmpty() ? List.<Master>of() : first.site().masters()) {
      EmptyHostFacts look =
          first
              .site()
              .host(master)
              .look(first.files().dataDirectory(), lacking.stream().map(path -> "file:" + path));
      lacking.stream()
          .filter(path -> !look.has("file", path))
          .forEach(path ->
              plan.refuse(
                  Code.BACKUP_UNFIT,
                  "The control plane uses %s, which neither the %s nor %s has."
                      .formatted(path, first.site().source(), master.name()),
                  "Put that file on each new master. Then plan again."));
    }
  }

  private void tell(EmptyHostFacts look, Plan.Builder plan) {
    EmptyHosts site = first.site();
    KubeadmFiles files = first.files();
    String endpoint = files.endpointHost();
    new EndpointRules(
            endpoint,
            look.all("resolved"),
            first.oldAddresses(),
            site.masters(),
            site.cluster().hasDns(),
            site.cluster().hasBalancer(),
            files.furtherPods().stream()
                .filter(pod -> KubeadmFiles.mentions(files.source(pod).text(), endpoint))
                .map(HostComponent::name)
                .findFirst())
        .tell(plan);
    if (!files.hasEndpoint() && !site.others().isEmpty()) {
      plan.refuse(
          Code.ENDPOINT_UNREACHABLE,
          "The cluster has no controlPlaneEndpoint, so kubeadm lets no further master join.",
          "Give one new master.");
    }
    site.contents().manifest().gaps().forEach(plan::warn);
    plan.fact(
        "manifests",
        "those of %s with its changes by hand, for the new name and address"
            .formatted(files.old().name()));
    files.shared().forEach(file -> plan.fact("file for each master", file.path()));
    MasterSetUp setUp = files.setUp();
    site.others()
        .forEach(other ->
            setUp
                .podsTask(site.first().name(), other.name(), pod -> false)
                .ifPresent(plan::remains));
    String given = first.join(site.first()).at("/nodeRegistration/kubeletExtraArgs").toString();
    setUp
        .kubeletTask("each new master", flag -> given.contains('"' + flag + '"'))
        .ifPresent(plan::remains);
    if (files.hasServingRequests()) {
      plan.remains(
          "Approve the request for the serving certificate of %s: see 'kubectl get csr'."
              .formatted(site.first().name()));
    }
    site.lastTask().ifPresent(plan::remains);
  }

  /** After an earlier attempt, the checks would fail at what that attempt has started. */
  private void check(KubeadmHostRules rules, RunContext run) {
    JsonNode join = first.join(rules.master());
    host()
        .write(
            KubeadmFirstMaster.CONFIGURATION,
            first.files().initConfiguration(rules.master(), join, first.endpointMoves()));
    KubeadmPreflight preflight = KubeadmPreflight.of(join::at, JsonNode::asText);
    if (!rules.isBegun() && !preflight.isSkipped()) {
      runPreflight(preflight, run);
    }
    if (rules.needsImage()) {
      runChecked(
          host().remote(),
          "pulling etcd's image",
          HostScripts.sh(PULL, first.files().pod("etcd").image()).asRoot().limit(EmptyHost.LIMIT));
    }
    host().begin(first.site().sha256(), run.runId());
  }

  /** A disk of its own has lost+found in the data directory. */
  private void runPreflight(KubeadmPreflight preflight, RunContext run) {
    String action = "kubeadm init phase preflight";
    String ignored =
        preflight.ignoresAll()
            ? "all"
            : "DirAvailable-" + first.files().dataDirectory().replace('/', '-');
    CommandResult result =
        HostCommands.ask(
            host().remote(),
            action,
            KubeadmNode.phase("preflight", "--ignore-preflight-errors=" + ignored));
    if (result.succeeded()) {
      return;
    }
    String why =
        KubeadmPreflight.describe(KubeadmPreflight.failuresIn(result))
            .orElseThrow(() -> HostCommands.failed(host().remote(), action, result));
    throw run.failure(
        Code.COMMAND_FAILED,
        "On %s, %s.".formatted(first.site().first().name(), why),
        "Correct the cause on that host, then run the step again.",
        null);
  }

  private void installKeys(List<MasterFile> identity) {
    runScript(
        host().remote(),
        "moving old certificates aside",
        CLEAR,
        Stream.concat(
                Stream.of(EmptyHost.REPLACED), first.files().setUp().signedBy(key -> true).stream())
            .toArray(String[]::new));
    host().install(installed(identity), first.site().permissions());
  }

  private List<MasterFile> installed(List<MasterFile> identity) {
    return Stream.concat(identity.stream(), first.files().shared().stream()).toList();
  }

  private void writeManifests(RunContext run) {
    KubeadmFiles files = first.files();
    host()
        .makeDataDirectory(
            files.dataDirectory(),
            files.old().dataOwner().isEmpty() ? "root:root" : files.old().dataOwner());
    for (HostComponent pod : files.pods()) {
      String folder =
          PARKED.contains(pod.name())
              ? "/var/lib/cluster-recovery/" + run.runId() + "/manifests/"
              : Components.MANIFESTS;
      host()
          .write(
              folder + files.source(pod).name(), files.manifest(pod, first.site().first()).text());
    }
    phase("kubelet-start");
    host().run("enabling the kubelet", "systemctl", "enable", "kubelet");
  }

  private void phase(String... words) {
    runChecked(host().remote(), "kubeadm init phase " + words[0], KubeadmNode.phase(words));
  }

  private EmptyHost host() {
    return first.site().host(first.site().first());
  }
}
