package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A host on which a run will start etcd, after the checks that each start needs. */
record CheckedHost(RemoteHost host, EtcdRuntime etcd, HostFacts facts, RestorePaths paths) {
  /** Adds the refusals to a plan. Returns nothing if they leave the place of the data unknown. */
  static Optional<CheckedHost> check(
      RemoteHost host,
      EtcdRuntime etcd,
      String memberName,
      URI peerUrl,
      RunId run,
      Plan.Builder plan) {
    etcd.refusals(memberName).forEach(plan::refuse);
    Optional<EtcdSettings> settings = etcd.settings();
    Optional<String> dataDir = etcd.dataDirectory();
    if (settings.isEmpty() || dataDir.isEmpty()) {
      return Optional.empty();
    }
    String runFolder = RunFolder.of(run);
    HostFacts facts = HostFacts.of(host, dataDir.get(), Urls.host(peerUrl), runFolder);
    PeerNameRules.refusals(labelOf(host), facts, peerUrl).forEach(plan::refuse);
    PeerNameRules.listenRefusals(labelOf(host), facts, settings.get().listenUrls())
        .forEach(plan::refuse);
    RestorePaths paths = RestorePaths.of(dataDir.get(), runFolder, facts.runFolderOnSameDevice());
    return Optional.of(new CheckedHost(host, etcd, facts, paths));
  }

  /**
   * {@return the other peer URLs in etcd's settings} Settings without the given one are outdated,
   * or another host's.
   */
  List<URI> peerUrlsBesides(URI given) {
    List<URI> all =
        LocalClient.parse(
            etcd.settings()
                .flatMap(settings -> settings.value("initial-advertise-peer-urls"))
                .orElse(""));
    return all.stream()
        .filter(url -> all.contains(given) && !url.equals(given))
        .distinct()
        .toList();
  }

  DataSwap swap() {
    return new DataSwap(host, paths, facts);
  }
}
