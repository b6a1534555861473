package io.clusterrecovery.site.internal.sitefile;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterHost.Role;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SiteSection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a site file, checked.
 *
 * @param top all of its keys
 * @param rolesGiven whether it says of any host what that runs
 */
public record SiteDocument(
    String text,
    SiteSection top,
    PlatformType platform,
    List<ClusterHost> hosts,
    boolean rolesGiven) {

  /** Everything that can be in a file, but for the sections of platforms. */
  static final List<String> KEYS =
      List.of(
          "platform",
          "masters",
          "ssh",
          "etcd",
          "kubernetes",
          "aws",
          "snapshotFolder",
          "backups",
          "backup");

  static final List<String> MASTER = List.copyOf(SiteKeys.MASTER.keySet());
  static final List<String> SSH = List.copyOf(SiteKeys.SSH.keySet());
  static final List<String> ETCD = List.copyOf(SiteKeys.ETCD.keySet());
  static final List<String> KUBERNETES = List.copyOf(SiteKeys.KUBERNETES.keySet());
  static final List<String> AWS = List.copyOf(SiteKeys.AWS.keySet());
  static final List<String> BACKUP = List.copyOf(SiteKeys.BACKUP.keySet());

  /** The statements that a person makes anew for each run, each with its option. */
  private static final List<String> PER_RUN =
      List.of("lost", "survivor", "new", "snapshot", "force", "accept");

  /**
   * Parses and checks a text.
   *
   * @param file what messages call it
   * @param origin from where relative paths are seen
   */
  public static SiteDocument parse(
      String text,
      Path file,
      Path origin,
      List<PlatformType> platforms,
      Predicate<String> validAddress) {
    SiteSection top = SiteSyntax.get().parse(text, file, origin);
    refusePerRunKeys(top);
    PlatformType platform = readPlatform(top, platforms);

    SiteSection masters = top.section("masters");
    if (masters.keys().isEmpty()) {
      throw top.wrong("masters", "'masters' needs each master with its address");
    }
    List<ClusterHost> hosts =
        masters.keys().stream().map(key -> host(masters, key, validAddress)).toList();
    if (hosts.stream().noneMatch(host -> host.runs(Role.ETCD))) {
      throw top.wrong("masters", "no master has the role etcd");
    }
    checkSections(top);
    checkSnapshotFolder(top);
    SiteDocument document =
        new SiteDocument(
            text,
            top,
            platform,
            hosts,
            masters.keys().stream()
                .anyMatch(key ->
                    masters.isSection(key) && masters.section(key).keys().contains("roles")));
    document.tls();
    document.snapshotFolder();
    return document;
  }

  private static void refusePerRunKeys(SiteSection top) {
    for (String key : PER_RUN) {
      if (top.keys().contains(key)) {
        throw top.wrong(
            key,
            "'%s' cannot be in a site file, since it changes from one night to the next. Give it as an option: see 'recover run --help'"
                .formatted(key));
      }
    }
  }

  /** Also refuses unknown keys at the top, and in the platform's section. */
  private static PlatformType readPlatform(SiteSection top, List<PlatformType> platforms) {
    List<String> names = platforms.stream().map(PlatformType::name).distinct().toList();
    top.only(Stream.concat(KEYS.stream(), names.stream()).toList());
    String name = top.text("platform");
    PlatformType platform =
        platforms.stream()
            .filter(type -> type.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                top.wrong(
                    "platform",
                    "the platform '%s' is unknown. Valid: %s"
                        .formatted(name, String.join(", ", names))));
    top.section(name).only(platform.settings());
    return platform;
  }

  private static void checkSections(SiteSection top) {
    top.section("ssh").only(SSH);
    SiteSection etcd = top.section("etcd");
    if (etcd.keys().contains("password")) {
      throw etcd.wrong(
          "password",
          "a password cannot be in a site file. Set RECOVER_ETCD_PASSWORD, or use --ask-etcd-password");
    }
    etcd.only(ETCD).optional("user");
    top.section("kubernetes").only(KUBERNETES);
    SiteSection aws = top.section("aws").only(AWS);
    SiteValue.flag(aws, "publicZone");
    SiteValue.flag(aws, "ec2Witness");
    aws.port("targetPort", 0);
    top.section("backup").only(BACKUP);
  }

  private static void checkSnapshotFolder(SiteSection top) {
    if (top.isSection("backups")) {
      throw top.wrong(
          "backups",
          "'backups' is the folder for a restore's own snapshots. The settings of 'recover backup' are in 'backup'");
    }
    if (top.path("snapshotFolder").isPresent() && top.path("backups").isPresent()) {
      throw top.wrong(
          "backups", "'backups' is the older name of 'snapshotFolder'. Give only one of them");
    }
    if (isUrl(top, "snapshotFolder")) {
      throw top.wrong(
          "snapshotFolder",
          "'snapshotFolder' is a folder of this machine. For S3, give 'store' in the section 'backup'");
    }
  }

  /** Reads {@code NAME: ADDRESS}, or a map with more about it. */
  private static ClusterHost host(SiteSection masters, String name, Predicate<String> valid) {
    if (!masters.isSection(name)) {
      String address = address(masters, name, valid);
      return new ClusterHost(
          new Master(name, address),
          name,
          EnumSet.allOf(Role.class),
          address,
          Optional.empty(),
          Optional.empty());
    }
    SiteSection more = masters.section(name).only(MASTER);
    String address = address(more, "address", valid);
    return new ClusterHost(
        withFurther(new Master(name, address), more),
        more.optional("member").orElse(name),
        roles(more),
        more.optional("ssh").orElse(address),
        more.url("peerUrl"),
        more.optional("dns"));
  }

  private static String address(SiteSection section, String key, Predicate<String> valid) {
    String address = section.text(key);
    if (!valid.test(address)) {
      throw section.wrong(key, "'%s' is not an IP address".formatted(address));
    }
    return address;
  }

  private static Master withFurther(Master master, SiteSection settings) {
    String[] more = settings.texts("alsoAt").toArray(String[]::new);
    try {
      return master.alsoAt(more);
    } catch (IllegalArgumentException e) {
      throw settings.wrong("alsoAt", FailureText.of(e));
    }
  }

  private static Set<Role> roles(SiteSection settings) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (String text : settings.texts("roles")) {
      roles.add(
          Stream.of(Role.values())
              .filter(role -> role.name().equalsIgnoreCase(text))
              .findFirst()
              .orElseThrow(() ->
                  settings.wrong(
                      "roles", "the role '%s' is unknown. Valid: etcd, api".formatted(text))));
    }
    return roles.isEmpty() ? EnumSet.allOf(Role.class) : roles;
  }

  /** {@return whether etcd uses TLS, if the file says so} */
  public Optional<Boolean> tls() {
    return SiteValue.flag(top.section("etcd"), "tls");
  }

  /** {@return the folder for a recovery's own snapshots, by either name of its key} */
  public Optional<Path> snapshotFolder() {
    return top.path("snapshotFolder").or(() -> top.path("backups"));
  }

  /**
   * {@return the warning of a URL in {@code backups}} Earlier releases took it for a path, so it is
   * not refused.
   */
  public Optional<String> snapshotFolderWarning() {
    return isUrl(top, "backups")
        ? snapshotFolder()
            .map(folder ->
                "The site file's 'backups' holds the URL %s, but is a folder of this machine: unencrypted snapshots go to %s. For S3, give 'store' in the section 'backup'."
                    .formatted(top.text("backups"), folder))
        : Optional.empty();
  }

  /**
   * {@return a warning for each shared address} It is no error: a successor may have a lost
   * master's.
   */
  public List<String> sharedAddressWarnings() {
    return hosts.stream()
        .collect(
            Collectors.groupingBy(
                host -> host.master().address(),
                Collectors.mapping(ClusterHost::name, Collectors.toList())))
        .entrySet()
        .stream()
        .filter(shared -> shared.getValue().size() > 1)
        .map(shared ->
            "The masters %s have the same address, %s. Correct the site file, or take a master out that is gone."
                .formatted(ShortList.all(shared.getValue()), shared.getKey()))
        .toList();
  }

  /** Throws if the site has a zone, and names the records of only some of etcd's hosts. */
  void requireRecordsOfAllOrNone() {
    if (top.section("aws").keys().contains("zone")
        && hosts.stream().anyMatch(host -> host.dns().isPresent())) {
      hosts.stream().filter(host -> host.runs(Role.ETCD)).forEach(this::requireRecord);
    }
  }

  /** {@return the name of a host's DNS record} */
  public String requireRecord(ClusterHost host) {
    SiteSection masters = top.section("masters");
    if (masters.isSection(host.name())) {
      SiteValue.pass(masters.section(host.name()), "dns", DnsName::require);
    }
    return host.dns()
        .orElseThrow(() ->
            masters.wrong(
                host.name(),
                "the site file has a zone, but no 'dns' for master %s. Give it for all masters, or for none"
                    .formatted(host.name())));
  }

  public static boolean isUrl(SiteSection top, String key) {
    return top.optional(key).filter(text -> text.matches("(?i)[a-z][a-z0-9]+:/.*")).isPresent();
  }

  public SiteDocument withHosts(List<ClusterHost> others) {
    return new SiteDocument(text, top, platform, others, rolesGiven);
  }

  /**
   * {@return this file with other masters, also in its text} Other keys keep their line numbers in
   * messages.
   */
  public SiteDocument rewritten(List<ClusterHost> present) {
    return withEntries(present.stream().map(this::entry).toList());
  }

  /**
   * {@return a run's masters, for its locks} A restore drops members from etcd's list, so a search
   * would not find them again. The first field tells this file from others.
   */
  public String noteMasters(List<ClusterHost> present) {
    return noteKey() + present.stream().map(this::entry).collect(Collectors.joining("\t"));
  }

  /** {@return this file with the masters of a note, if the note is of this file} */
  public Optional<SiteDocument> recallMasters(String note) {
    return note.startsWith(noteKey())
        ? Optional.of(withEntries(List.of(note.substring(noteKey().length()).split("\t", -1))))
        : Optional.empty();
  }

  private String noteKey() {
    return hosts.stream()
        .map(host -> host.name() + "=" + host.master().address())
        .sorted()
        .collect(Collectors.joining(",", "", "\t"));
  }

  private SiteDocument withEntries(List<String> entries) {
    String now = SiteSyntax.get().replaceIn(top, text, "masters", entries);
    SiteSection changed = SiteSyntax.get().withKeyOf(top, now, "masters");
    SiteSection masters = changed.section("masters");
    return new SiteDocument(
        now,
        changed,
        platform,
        masters.keys().stream().map(name -> host(masters, name, address -> true)).toList(),
        rolesGiven);
  }

  private String entry(ClusterHost host) {
    SiteSection masters = top.section("masters");
    Optional<SiteSection> old =
        Optional.of(host.name())
            .filter(name -> Masters.of(hosts).contains(host.master()) && masters.isSection(name))
            .map(masters::section);
    String address = host.master().address();
    List<String> values = new ArrayList<>(List.of("address: " + NewSiteFile.quoted(address)));
    BiConsumer<String, Optional<String>> add =
        (key, value) -> value.ifPresent(given -> values.add(key + ": " + NewSiteFile.plain(given)));
    old.map(section -> section.texts("alsoAt"))
        .filter(more -> !more.isEmpty())
        .ifPresent(
            more -> values.add("alsoAt: " + more.stream().map(NewSiteFile::quoted).toList()));
    add.accept("member", Optional.of(host.member()).filter(member -> !member.equals(host.name())));
    if (rolesGiven) {
      values.add("roles: " + host.roles().toString().toLowerCase(Locale.ROOT));
    }
    add.accept(
        "ssh",
        host.ssh().equals(address)
            ? old.flatMap(section -> section.optional("ssh"))
            : Optional.of(host.ssh()));
    add.accept("peerUrl", host.peerUrl().map(URI::toString));
    add.accept("dns", host.dns());
    add.accept("instance", old.flatMap(section -> section.optional("instance")));
    return "%s: {%s}".formatted(NewSiteFile.plain(host.name()), String.join(", ", values));
  }

  public SiteSection platformSettings() {
    return top.section(platform.name());
  }

  @Override
  public String toString() {
    return top.toString();
  }
}
