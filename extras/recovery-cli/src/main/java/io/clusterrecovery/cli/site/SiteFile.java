package io.clusterrecovery.cli.site;

import io.clusterrecovery.Master;
import io.clusterrecovery.cli.platform.CliPlatform;
import io.clusterrecovery.cli.platform.CliPlatforms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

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
 */
public record SiteFile(
    CliPlatform platform,
    Section platformSettings,
    List<SiteMaster> masters,
    Section ssh,
    Section etcd,
    Section kubernetes,
    Section aws,
    Optional<Path> backups) {
  /** Everything that can be in a file, but for the sections of platforms. */
  static final List<String> KEYS =
      List.of("platform", "masters", "ssh", "etcd", "kubernetes", "aws", "backups");

  static final List<String> SSH = List.of("user", "port", "identity", "knownHosts", "config");
  static final List<String> ETCD = List.of("port", "ca", "certificate", "key");
  static final List<String> KUBERNETES =
      List.of("port", "kubeconfig", "context", "kubeconfigOnMaster");
  static final List<String> AWS = List.of("profile", "region", "endpoint", "zone", "targetGroups");

  /** What a person has to say anew for each run, with the option that says so. */
  private static final List<String> PER_RUN =
      List.of("lost", "survivor", "new", "snapshot", "force", "accept");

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
    return read(file, file, Master::isIpAddress);
  }

  /**
   * {@return the site that a run's copy of a file describes} Its addresses are not checked again: a
   * run that an earlier release has begun with a wrong one can still be rolled back.
   *
   * @param origin the original, from where relative paths are seen
   * @throws SiteFileException as {@link #read}
   */
  public static SiteFile readCopy(Path copy, Path origin) {
    return read(copy, origin, address -> true);
  }

  private static SiteFile read(Path copy, Path origin, Predicate<String> validAddress) {
    Section top = Section.read(copy, origin);
    for (String key : PER_RUN) {
      if (top.keys().contains(key)) {
        throw top.wrong(
            key,
            "'%s' cannot be in a site file, since it changes from one night to the next. Give it as an option: see 'recover run --help'"
                .formatted(key));
      }
    }
    List<String> keys = new ArrayList<>(KEYS);
    keys.addAll(CliPlatforms.names());
    top.only(keys);
    CliPlatform platform =
        CliPlatforms.find(top.text("platform"))
            .orElseThrow(
                () ->
                    top.wrong(
                        "platform",
                        "the platform '%s' is unknown. Valid: %s"
                            .formatted(
                                top.text("platform"), String.join(", ", CliPlatforms.names()))));
    return new SiteFile(
        platform,
        top.section(platform.name()).only(platform.settings()),
        masters(top, validAddress),
        top.section("ssh").only(SSH),
        top.section("etcd").only(ETCD),
        top.section("kubernetes").only(KUBERNETES),
        top.section("aws").only(AWS),
        top.path("backups"));
  }

  private static List<SiteMaster> masters(Section top, Predicate<String> validAddress) {
    Section masters = top.section("masters");
    if (masters.keys().isEmpty()) {
      throw top.wrong("masters", "'masters' needs each master with its address");
    }
    return masters.keys().stream()
        .map(name -> SiteMaster.read(masters, name, validAddress))
        .toList();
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
