package io.clusterrecovery.cli.site;

import io.clusterrecovery.cli.platform.CliPlatform;
import io.clusterrecovery.cli.platform.CliPlatforms;
import io.clusterrecovery.site.ClusterDescription;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes a site: what stays true from one year to the next. Which masters are lost is no part of
 * it.
 *
 * @param platform how the masters run etcd
 * @param platformSettings the section of that platform
 * @param masters all masters that the cluster has
 * @param ssh how hosts are reached
 * @param etcd where etcd listens, and certificates for it on the masters
 * @param kubernetes where the API listens, and a kubeconfig for it
 * @param aws records and target groups, if there are any
 * @param backups where snapshots are kept, if the file says so
 * @deprecated use {@link io.clusterrecovery.site.ClusterDescription}
 */
@Deprecated
public record SiteFile(
    CliPlatform platform,
    Section platformSettings,
    List<SiteMaster> masters,
    Section ssh,
    Section etcd,
    Section kubernetes,
    Section aws,
    Optional<Path> backups) {

  /** Copies the list. */
  public SiteFile {
    masters = List.copyOf(masters);
  }

  /**
   * {@return the site that a file describes}
   *
   * @throws SiteFileException if it cannot be read or has something that it must not have
   */
  public static SiteFile read(Path file) {
    return of(() -> CliPlatforms.reader().read(file));
  }

  /**
   * {@return the site that a run's copy of a file describes}
   *
   * @param origin the original, from where relative paths are seen
   * @throws SiteFileException as {@link #read}
   */
  public static SiteFile readCopy(Path copy, Path origin) {
    return of(() -> CliPlatforms.reader().readCopy(copy, origin));
  }

  private static SiteFile of(Supplier<ClusterDescription> reading) {
    try (ClusterDescription cluster = SiteFileException.translating(reading)) {
      Section top = Section.of(cluster.settings());
      String platform = cluster.platform().name();
      return new SiteFile(
          CliPlatforms.find(platform)
              .orElseThrow(
                  () ->
                      top.wrong("platform", "read this platform's files with ClusterDescription")),
          top.section(platform),
          cluster.hosts().stream()
              .map(host -> new SiteMaster(host.master(), host.ssh(), host.peerUrl(), host.dns()))
              .toList(),
          top.section("ssh"),
          top.section("etcd"),
          top.section("kubernetes"),
          top.section("aws"),
          top.path("snapshotFolder").or(() -> top.path("backups")));
    }
  }

  /**
   * {@return the master of that name}
   *
   * @throws IllegalArgumentException if the file has none
   */
  public SiteMaster master(String name) {
    return masters.stream()
        .filter(master -> master.host().name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the site file has no master '%s'. Its masters: %s"
                        .formatted(
                            name,
                            String.join(
                                ", ", masters.stream().map(m -> m.host().name()).toList()))));
  }
}
