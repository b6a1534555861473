package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodRules;
import io.clusterrecovery.etcd.internal.setup.StartupDefinition;
import io.clusterrecovery.etcd.internal.setup.UsedFiles;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The set-up of a master that is left. It can be read without the API, and while a run has moved
 * the manifests aside.
 *
 * @param required the files without which kubeadm's four pods do not start
 */
record LivingSetUp(RemoteHost host, MasterSetUp setUp, SetUpListing listing, Set<String> required) {
  static final String ENCRYPTION = "--encryption-provider-config";

  /**
   * Mounted folders with settings. kubeadm also mounts the system's certificates (kubeadm, {@code
   * app/phases/controlplane/volumes.go}).
   */
  private static final Pattern SETTINGS =
      Pattern.compile("/(etc|opt|srv)/(?!(ssl|pki|ca-certificates)(/|$)).+");

  /** {@return the set-up; empty if the host lacks the manifest of etcd or of the API server} */
  static Optional<LivingSetUp> read(RemoteHost host) {
    Map<String, String> manifests = readManifests(host);
    return manifests.keySet().containsAll(List.of("etcd", "kube-apiserver"))
        ? Optional.of(read(host, manifests))
        : Optional.empty();
  }

  private static LivingSetUp read(RemoteHost host, Map<String, String> manifests) {
    PodManifest etcd = pod(manifests, "etcd");
    PodManifest api = pod(manifests, "kube-apiserver");
    String data = StaticPodRules.dataDir(etcd).orElse(MasterSetUp.USUAL_DATA);
    String certificates = certificatesOf(api);
    Set<String> mounted = new TreeSet<>();
    Set<String> named = new TreeSet<>();
    Set<String> required = new TreeSet<>();
    Set<String> whole = new TreeSet<>(Set.of(certificates));
    manifests.forEach((name, text) -> {
      StartupDefinition pod = StartupDefinition.ofPod(name, text);
      UsedFiles used =
          UsedFiles.of(pod, path -> FileContent.read(host, path).map(FileContent::text));
      List<String> mounts = pod.containers().get(0).hostPaths();
      boolean own = MasterSetUp.CONTROL_PLANE.contains(name);
      mounted.addAll(mounts);
      named.addAll(used.all());
      required.addAll(own ? used.required() : List.of());
      mounts.stream()
          .filter(path ->
              own
                  ? SETTINGS.matcher(path).matches() && !MasterPaths.isIn(path, data)
                  : MasterPaths.isIn(path, "/etc/kubernetes"))
          .forEach(whole::add);
    });
    named.addAll(named.stream().flatMap(MasterPaths::foldersAbove).toList());
    SetUpListing listing = SetUpListing.read(host, named, List.copyOf(whole));
    return new LivingSetUp(
        host,
        new MasterSetUp(
            labelOf(host),
            addressesOf(etcd, api),
            certificates,
            data,
            api.flag("--secure-port")
                .filter(port -> port.matches("\\d{1,5}"))
                .map(Integer::parseInt)
                .orElse(6443),
            manifests,
            List.copyOf(mounted),
            MasterSetUp.findKubeletFlags(listing.joinedFlags() + "\n" + listing.installedFlags())),
        listing,
        required);
  }

  /** {@return the valid manifests of a host, by their file names without the suffix} */
  static Map<String, String> readManifests(RemoteHost host) {
    HostInventory inventory = HostInventory.read(host, HostInventory.Part.PODS);
    Map<String, String> texts = new TreeMap<>();
    inventory.manifests().stream()
        .filter(file -> file.name().matches("[^.].*\\.(ya?ml|json)"))
        .forEach(file -> texts.put(file.name().replaceFirst("\\.\\w+$", ""), file.text()));
    for (String pod : MasterSetUp.CONTROL_PLANE) {
      String name = pod + ".yaml";
      if (!texts.containsKey(pod)) {
        ControllerHold.readHeld(host, name)
            .or(() ->
                inventory.manifestsAside().stream()
                    .filter(file -> file.name().equals(name))
                    .findFirst())
            .ifPresent(file -> texts.put(pod, file.text()));
      }
    }
    texts.values().removeIf(text -> PodManifest.ofEachContainer(text).isEmpty());
    return texts;
  }

  /** People replace the bundle in {@code --client-ca-file} more often than this certificate. */
  static String certificatesOf(PodManifest api) {
    return api.flag("--kubelet-client-certificate")
        .flatMap(api::fileOnHost)
        .map(path -> path.replaceFirst("/[^/]*$", ""))
        .orElse(MasterSetUp.USUAL_CERTIFICATES);
  }

  private static List<String> addressesOf(PodManifest etcd, PodManifest api) {
    return Stream.concat(
            api.flag("--advertise-address").stream(),
            LocalClient.parse(etcd.flag("--initial-advertise-peer-urls").orElse("")).stream()
                .map(Urls::host))
        .filter(address -> Master.isIpAddress(address) && !IpAddresses.isOfEveryHost(address))
        .distinct()
        .toList();
  }

  static PodManifest pod(Map<String, String> manifests, String name) {
    return StartupDefinition.ofPod(name, manifests.getOrDefault(name, "")).containers().get(0);
  }

  /** {@return the host's path of the API server's encryption configuration} */
  Optional<String> encryption() {
    PodManifest api = pod(setUp.manifests(), "kube-apiserver");
    return api.flag(ENCRYPTION).flatMap(api::fileOnHost);
  }

  /**
   * {@return the files that kubeadm cannot make for a new master, because an authority's key is
   * elsewhere}
   */
  List<String> signedElsewhere() {
    return setUp.signedBy(listing::lacks);
  }

  /** {@return the files that a new master needs from this one} */
  List<SetUpListing.Entry> sharedFiles() {
    return listing.entries().values().stream()
        .filter(one ->
            one.isFile()
                && setUp.isShared(one.path())
                && MasterPaths.isWanted(one.path())
                && !isLog(one.path()))
        .toList();
  }

  /** A rotated audit log has a time before its suffix (lumberjack, {@code backupName}). */
  boolean isLog(String path) {
    PodManifest api = pod(setUp.manifests(), "kube-apiserver");
    return api.flag("--audit-log-path")
        .flatMap(api::fileOnHost)
        .filter(log ->
            path.equals(log)
                || path.matches(
                    Pattern.quote(log.replaceFirst("\\.\\w+$", "")) + "(-\\d{4}-|\\.log).*"))
        .isPresent();
  }
}
