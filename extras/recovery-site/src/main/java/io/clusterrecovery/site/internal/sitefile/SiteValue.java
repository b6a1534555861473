package io.clusterrecovery.site.internal.sitefile;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.internal.shared.net.AwsNames;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.SiteSection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The check of one kind of value in a site file. */
@FunctionalInterface
public interface SiteValue {
  SiteValue TEXT = SiteSection::optional;
  SiteValue TEXTS = SiteSection::texts;
  SiteValue FLAG = SiteValue::flag;
  SiteValue PORT = (section, key) -> section.port(key, 0);
  SiteValue MAP = SiteSection::section;
  SiteValue PATH = SiteSection::path;
  SiteValue FILE = file(Files::exists);

  /** With an agent, the public half is enough. */
  SiteValue KEY_FILE = file(key -> Files.exists(key) || Files.exists(Path.of(key + ".pub")));

  SiteValue PROFILE = text(SiteValue::requireProfile);
  SiteValue REGION = matching(text -> text.matches("[\\w-]+"), "a region, such as eu-west-1");
  SiteValue ZONE =
      matching(
          text -> AwsNames.isZoneId(text) || DnsName.isValid(text),
          "the id or the name of a hosted zone");

  /** The message does not quote the URL, which may hold a password. */
  SiteValue HTTP_URL =
      (section, key) -> {
        if (section
            .url(key)
            .filter(url -> !url.toString().matches("(?i)https?://[^/].*"))
            .isPresent()) {
          throw section.wrong(key, "'%s' needs a URL such as https://HOST:PORT".formatted(key));
        }
      };

  /** Throws an {@link InvalidSiteException} if the key is there and has a wrong value. */
  void check(SiteSection section, String key);

  /** {@return the check of one text, by a rule that throws an IllegalArgumentException} */
  static SiteValue text(Consumer<String> rule) {
    return (section, key) -> pass(section, key, rule);
  }

  /** {@return the yes or no of a key, if it is there} */
  static Optional<Boolean> flag(SiteSection section, String key) {
    return section
        .optional(key)
        .map(text -> {
          if (!text.matches("(?i)true|yes|on|false|no|off")) {
            throw section.wrong(key, "'%s' is neither true nor false".formatted(text));
          }
          return text.matches("(?i)true|yes|on");
        });
  }

  /** Gives the text of a key to a setter, and adds the line to the setter's complaint. */
  static void pass(SiteSection section, String key, Consumer<String> setter) {
    Optional<String> text = section.optional(key);
    try {
      text.ifPresent(setter);
    } catch (IllegalArgumentException e) {
      throw section.wrong(key, FailureText.of(e));
    }
  }

  static SiteValue matching(Predicate<String> valid, String wanted) {
    return (section, key) -> {
      if (section.optional(key).filter(valid.negate()).isPresent()) {
        throw section.wrong(key, "'%s' is not %s".formatted(section.text(key), wanted));
      }
    };
  }

  /** A program that only diagnoses may come without AWS's libraries. */
  private static void requireProfile(String name) {
    if (SiteValue.class.getResource("/software/amazon/awssdk/profiles/ProfileFile.class") != null
        && SiteValue.class.getResource("/io/clusterrecovery/aws/AwsClients.class") != null) {
      try {
        AwsClients.fromEnvironment().profile(name);
      } catch (RuntimeException e) {
        throw new IllegalArgumentException("AWS cannot be used from this machine", e);
      }
    }
  }

  private static SiteValue file(Predicate<Path> exists) {
    return (section, key) -> {
      // The value is not quoted, because somebody may have pasted a key in place of its path.
      if (section.path(key).filter(exists.negate()).isPresent()) {
        throw section.wrong(
            key, "the file that '%s' names was not found on this machine".formatted(key));
      }
    };
  }
}
