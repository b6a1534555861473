package io.clusterrecovery.backup.internal.setup;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.SiteSection;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The inputs of a recovery on empty hosts.
 *
 * @param sha256 tells the backup from any other
 * @param masters the new masters; etcd is restored on the first one
 */
public record EmptyHosts(
    ClusterDescription cluster,
    Contents contents,
    String sha256,
    List<Master> masters,
    Function<Master, RemoteHost> hosts) {
  Master first() {
    return masters.get(0);
  }

  List<Master> others() {
    return masters.subList(1, masters.size());
  }

  /** {@return the word for the source of the files} */
  String source() {
    return contents.manifest().format() == SnapshotSetUp.FORMAT ? "snapshot" : "backup";
  }

  Permissions permissions() {
    return new Permissions(contents);
  }

  EmptyHost host(Master master) {
    return new EmptyHost(hosts.apply(master));
  }

  /** {@return the site's section for its platform} */
  SiteSection platformSettings() {
    return cluster.settings().section(cluster.platform().name());
  }

  /** {@return how the old master's etcd and API server were set up, with the new member's name} */
  static EtcdSetup setup(Manifest.Host old, String member) {
    return new EtcdSetup(
        Optional.of(member),
        Optional.empty(),
        Optional.of(old.clientUrl()).filter(url -> !url.isEmpty()).map(URI::create),
        old.etcdClient(),
        List.of(),
        old.apiServer() ? Optional.of(Map.of()) : Optional.empty());
  }

  /** {@return a file of the old master, until the first host has credentials of its own} */
  Optional<Secret> credentials(Manifest.Host old, String path) {
    return host(first()).setUpBy(sha256).isPresent()
        ? Optional.empty()
        : contents.file(old.name(), path).map(MasterFile::content);
  }

  /** {@return the task after the recovery} The site file may describe the new masters already. */
  Optional<String> lastTask() {
    List<Master> described = cluster.hosts().stream().map(ClusterHost::master).toList();
    boolean same = Set.copyOf(described).equals(Set.copyOf(masters));
    if (SigningKey.isAtHandFor(cluster.settings().section("backup"))) {
      return same ? Optional.empty() : Optional.of(OpenTasks.CORRECT_SITE_FILE);
    }
    return Optional.of(
        same ? "Take a new backup." : OpenTasks.CORRECT_SITE_FILE + " Then take a new backup.");
  }
}
