package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.cluster.SimulatedClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The model as a platform of site files. Without clients, its masters run etcd alone. */
final class ModelSite implements PlatformType, SimulatedClients.Source {
  /** A master that the model does not have must not be looked for in the real network. */
  private static final String NO_NETWORK = "ProxyCommand false\n";

  final ModelWorld world;
  private final ModelPlatform platform;

  private final Optional<SimulatedClients> clients;

  ModelSite(ModelWorld world) {
    this(world, Optional.empty());
  }

  ModelSite(ModelWorld world, Optional<SimulatedClients> clients) {
    this.clients = clients;
    this.world = world;
    this.platform = new ModelPlatform(world);
  }

  /**
   * {@return the description of these masters, in this order} It reaches each machine that exists
   * now.
   *
   * @param folder gets the snapshots of remedies, where a resumed run finds them again, and a new
   *     folder with the site file
   */
  ClusterDescription describe(List<Machine> masters, Path folder) {
    return describe(masters, folder, ClusterDescription.reader());
  }

  ClusterDescription describe(List<Machine> masters, Path folder, ClusterReader reader) {
    try {
      Path site = Files.createTempDirectory(folder, "site-");
      Files.writeString(site.resolve("ssh_config"), NO_NETWORK);
      return connect(reader).read(Files.writeString(site.resolve("site.yaml"), text(masters)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return the reader, with this platform and each machine that exists now} */
  ClusterReader connect(ClusterReader reader) {
    if (world instanceof DirectWorld direct) {
      return reader.platform(this).hosts(direct::findHost);
    }
    return reader
        .platform(this)
        .hosts(
            world.byAddress().values().stream()
                .collect(
                    Collectors.toMap(Machine::address, machine -> new ModelHost(world, machine))));
  }

  private String text(List<Machine> masters) {
    return """
    platform: memory
    ssh: {config: ssh_config}
    etcd: {tls: false}
    backups: ..
    masters:
    """
        + masters.stream().map(this::entry).collect(Collectors.joining());
  }

  private String entry(Machine master) {
    return "  '%s': {address: %s, peerUrl: '%s', roles: [%s]}\n"
        .formatted(
            master.memberName().replace("'", "''"),
            master.address(),
            master.peerUrl(),
            clients.isPresent() ? "etcd, api" : "etcd");
  }

  @Override
  public Optional<SimulatedClients> clients() {
    return clients;
  }

  @Override
  public String name() {
    return "memory";
  }

  @Override
  public List<String> settings() {
    return List.of();
  }

  @Override
  public SitePlatform onSite(SiteSection settings, Master survivor) {
    return SitePlatform.of(platform);
  }

  @Override
  public RestoreMethod method() {
    return platform;
  }

  @Override
  public boolean runsOn(RemoteHost host) {
    return host instanceof ModelHost;
  }
}
