package io.clusterrecovery.site.internal.sitefile;

import static io.clusterrecovery.site.internal.sitefile.SiteValue.FILE;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.FLAG;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.HTTP_URL;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.KEY_FILE;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.MAP;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.PATH;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.PORT;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.PROFILE;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.REGION;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.TEXT;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.TEXTS;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.ZONE;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.matching;
import static io.clusterrecovery.site.internal.sitefile.SiteValue.text;
import static java.util.Map.entry;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.internal.shared.net.AwsNames;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The keys of a site file's sections, each with the check of its value. Nobody knows yet which
 * values a run will use, so a wrong one is a warning here, and an error where it is used.
 */
public final class SiteKeys {
  static final Map<String, SiteValue> MASTER =
      Map.ofEntries(
          entry("address", TEXT),
          entry("alsoAt", TEXTS),
          entry("member", TEXT),
          entry("roles", TEXTS),
          entry("ssh", TEXT),
          entry("peerUrl", HTTP_URL),
          entry("dns", text(DnsName::require)),
          entry("instance", text(AwsNames::requireInstance)));

  static final Map<String, SiteValue> SSH =
      Map.ofEntries(
          entry("user", TEXT),
          entry("port", PORT),
          entry("identity", KEY_FILE),
          entry("knownHosts", PATH),
          entry("config", FILE),
          entry("system", FLAG),
          entry("forwarding", FLAG));

  static final Map<String, SiteValue> ETCD =
      Map.ofEntries(
          entry("port", PORT),
          entry("tls", FLAG),
          entry("ca", TEXT),
          entry("certificate", TEXT),
          entry("key", TEXT),
          entry("user", TEXT));

  static final Map<String, SiteValue> KUBERNETES =
      Map.ofEntries(
          entry("port", PORT),
          entry("kubeconfig", FILE),
          entry("context", TEXT),
          entry("kubeconfigOnMaster", TEXT));

  static final Map<String, SiteValue> AWS =
      Map.ofEntries(
          entry("profile", PROFILE),
          entry("region", REGION),
          entry("endpoint", HTTP_URL),
          entry("zone", ZONE),
          entry("publicZone", FLAG),
          entry("targetGroups", texts(AwsNames::requireGroupArn)),
          entry("targetPort", PORT),
          entry(
              "targetZone",
              matching(zone -> zone.matches("[a-z0-9-]+"), "an availability zone, or all")),
          entry("ec2Witness", FLAG));

  /**
   * {@link BackupFinder#checksOf} checks more. Only the machine that takes backups has the signing
   * key.
   */
  static final Map<String, SiteValue> BACKUP =
      Map.ofEntries(
          entry("store", TEXT),
          entry("endpoint", HTTP_URL),
          entry("region", REGION),
          entry("profile", PROFILE),
          entry("addressingStyle", TEXT),
          entry("serverSideEncryption", TEXT),
          entry("kmsKeyId", TEXT),
          entry("recipients", TEXTS),
          entry("signingKey", PATH),
          entry("signers", TEXTS),
          entry("clusterUid", TEXT),
          entry("files", TEXTS));

  static final Map<String, SiteValue> KUBEADM = Map.of("etcdutl", FILE, "join", MAP);
  static final Map<String, SiteValue> OPENSHIFT4 =
      Map.of(
          "ovn", matching(where -> where.matches("(?i)all|masters|none"), "all, masters or none"));
  static final Map<String, SiteValue> OPENSHIFT41 = Map.of("hostname", TEXT, "kubeconfig", TEXT);
  static final Map<String, SiteValue> SYSTEMD =
      Map.of(
          "unit", text(SystemdEtcd::unit), "restarting", texts(SystemdEtcd::unit), "etcdutl", FILE);

  private static final Map<String, Map<String, SiteValue>> SECTIONS =
      Map.of(
          "ssh",
          SSH,
          "etcd",
          ETCD,
          "kubernetes",
          KUBERNETES,
          "aws",
          AWS,
          "backup",
          BACKUP,
          "kubeadm",
          KUBEADM,
          "openshift4",
          OPENSHIFT4,
          "openshift41",
          OPENSHIFT41,
          "systemd",
          SYSTEMD);

  private final SiteDocument site;
  private final Set<String> warnings = new LinkedHashSet<>();

  private SiteKeys(SiteDocument site) {
    this.site = site;
  }

  /** {@return a sentence with file and line for each wrong value} */
  public static List<String> findWarnings(SiteDocument site) {
    SiteKeys keys = new SiteKeys(site);
    site.top().keys().forEach(keys::checkSection);
    return List.copyOf(keys.warnings);
  }

  private void checkSection(String name) {
    SiteSection top = site.top();
    if (name.equals("masters")) {
      SiteSection masters = top.section(name);
      masters.keys().stream()
          .filter(masters::isSection)
          .forEach(master -> checkValues(masters.section(master), MASTER));
      attempt(site::requireRecordsOfAllOrNone);
    } else if (!SiteDocument.KEYS.contains(name) && !name.equals(site.platform().name())) {
      attempt(() -> checkOtherPlatform(name));
    } else if (SECTIONS.containsKey(name)) {
      checkValues(top.section(name), SECTIONS.get(name));
    }
    if (name.equals("backup")) {
      BackupFinder.findInstalled()
          .ifPresent(finder -> finder.checksOf(top.section(name)).forEach(this::attempt));
    }
  }

  private void checkOtherPlatform(String name) {
    SiteSection section = site.top().section(name);
    for (String key : section.keys()) {
      warn(
          section.wrong(
              key,
              "'%s' is in the section '%s', but the platform is '%s'"
                  .formatted(key, name, site.platform().name())));
    }
  }

  private void checkValues(SiteSection section, Map<String, SiteValue> checks) {
    for (String key : section.keys()) {
      Optional.ofNullable(checks.get(key))
          .ifPresent(value -> attempt(() -> value.check(section, key)));
    }
  }

  private void attempt(Runnable check) {
    try {
      check.run();
    } catch (InvalidSiteException e) {
      warn(e);
    }
  }

  private void warn(InvalidSiteException mistake) {
    warnings.add(FailureText.of(mistake) + ".");
  }

  /** {@return the check of each text of a list} */
  private static SiteValue texts(Consumer<String> rule) {
    return (section, key) -> SiteSyntax.get().passEach(section, key, rule);
  }
}
