package io.clusterrecovery.backup;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.backup.internal.archive.Envelope;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.SiteSection;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The section {@code backup} of a site file, checked.
 *
 * @param recipients the public keys that backups are encrypted to
 */
record BackupSettings(
    SiteSection section, List<String> recipients, OriginProofRules trust, Places places) {
  private static final URI ANY_BUCKET = URI.create("s3://bucket");

  static BackupSettings of(ClusterDescription cluster) {
    SiteSection section = cluster.settings().section("backup");
    SiteSection systemd = cluster.settings().section("systemd");
    List<String> units =
        Stream.concat(
                Stream.of(systemd.optional("unit").orElse("etcd")),
                systemd.texts("restarting").stream())
            .toList();
    return new BackupSettings(
        section,
        recipientsIn(section),
        new OriginProofRules(
            section.optional("clusterUid").map(uid -> uid(section, uid)),
            checked(section, "signers", SigningKey::signer)),
        Places.of(units, checked(section, "files", Places::checked))
            .withCredentials(credentials(cluster.settings())));
  }

  static List<String> recipientsIn(SiteSection section) {
    return checked(section, "recipients", Envelope::recipient);
  }

  private static List<String> credentials(SiteSection site) {
    return Stream.concat(
            Stream.of("ca", "certificate", "key").map(site.section("etcd")::optional),
            Stream.of(site.section("kubernetes").optional("kubeconfigOnMaster")))
        .flatMap(Optional::stream)
        .toList();
  }

  private static List<String> checked(
      SiteSection section, String key, UnaryOperator<String> check) {
    List<String> texts = section.texts(key);
    try {
      return texts.stream().map(check).distinct().toList();
    } catch (IllegalArgumentException e) {
      throw section.wrong(key, FailureText.of(e));
    }
  }

  private static String uid(SiteSection section, String text) {
    String uid = text.toLowerCase(Locale.ROOT);
    if (!uid.matches("[a-z0-9][a-z0-9-]{0,63}")) {
      throw section.wrong("clusterUid", "a cluster's UID has up to 64 letters, digits and hyphens");
    }
    return uid;
  }

  /** {@return a check of each value that only this module understands} */
  static List<Runnable> checksOf(SiteSection section) {
    return List.of(
        () -> recipientsIn(section),
        () -> checked(section, "signers", SigningKey::signer),
        () -> checked(section, "files", Places::checked),
        () -> section.optional("clusterUid").ifPresent(uid -> uid(section, uid)),
        () ->
            set(section, "addressingStyle", style -> S3Store.at(ANY_BUCKET).addressingStyle(style)),
        () ->
            set(
                section,
                "serverSideEncryption",
                kind -> S3Store.at(ANY_BUCKET).serverSideEncryption(kind)),
        () -> section.optional("store").ifPresent(any -> openStore(section).close()));
  }

  boolean hasStore() {
    return section.optional("store").isPresent();
  }

  /** {@return the site's store} Connects to nothing. */
  BackupStore openStore() {
    return openStore(section);
  }

  private static BackupStore openStore(SiteSection section) {
    String place =
        section
            .optional("store")
            .orElseThrow(() ->
                section.wrong(
                    "store",
                    "backups need a site file with a section 'backup', and there a 'store': a folder, or s3://BUCKET/PREFIX"));
    if (!place.matches("(?i)[a-z][a-z0-9]+:/.*")) {
      return FolderStore.at(section.path("store").orElseThrow());
    }

    URI bucket = section.url("store").orElseThrow();
    try {
      S3Store.Builder s3 = S3Store.at(bucket);
      section.url("endpoint").ifPresent(url -> set(section, "endpoint", any -> s3.endpoint(url)));
      section.optional("region").ifPresent(s3::region);
      section.optional("profile").ifPresent(s3::profile);
      set(section, "addressingStyle", s3::addressingStyle);
      set(section, "serverSideEncryption", s3::serverSideEncryption);
      set(section, "kmsKeyId", s3::kmsKeyId);
      return s3.build();
    } catch (InvalidSiteException e) {
      throw e;
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw section.wrong("store", FailureText.of(e));
    }
  }

  private static void set(SiteSection section, String key, Consumer<String> setter) {
    Optional<String> value = section.optional(key);
    try {
      value.ifPresent(setter);
    } catch (IllegalArgumentException e) {
      throw section.wrong(key, FailureText.of(e));
    }
  }
}
