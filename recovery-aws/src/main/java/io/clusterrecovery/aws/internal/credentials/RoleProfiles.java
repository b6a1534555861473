package io.clusterrecovery.aws.internal.credentials;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.utils.StringInputStream;

/**
 * Lets a profile's role count before its settings for single sign-on, as on the AWS command line
 * (botocore, {@code create_credential_resolver}). The AWS SDK for Java takes a profile with any
 * such setting for one of single sign-on, and ignores its role ({@code ProfileCredentialsUtils}).
 */
public final class RoleProfiles {
  private RoleProfiles() {}

  /**
   * {@return the user's profiles as they are now} A tool may renew the keys in them while a service
   * runs. {@code ProfileCredentialsProvider} keeps its session while they stay equal.
   */
  public static ProfileFile read() {
    return correct(ProfileFile.defaultProfileFile());
  }

  /** The AWS SDK makes profiles only from text. */
  static ProfileFile correct(ProfileFile files) {
    if (files.profiles().values().stream().noneMatch(RoleProfiles::hidesRole)) {
      return files;
    }
    Set<String> sections = new LinkedHashSet<>();
    for (Profile profile : files.profiles().values()) {
      sections.add(write("profile", profile));
      profile
          .property("sso_session")
          .flatMap(name -> files.getSection("sso-session", name))
          .ifPresent(session -> sections.add(write("sso-session", session)));
    }
    return ProfileFile.builder()
        .type(ProfileFile.Type.CONFIGURATION)
        .content(new StringInputStream(String.join("", sections)))
        .build();
  }

  /** A profile that is its own source needs its settings for single sign-on. */
  private static boolean hidesRole(Profile profile) {
    return profile.property("role_arn").isPresent()
        && (profile.property("credential_source").isPresent()
            || profile
                .property("source_profile")
                .filter(source -> !source.equals(profile.name()))
                .isPresent())
        && profile.properties().keySet().stream().anyMatch(key -> key.startsWith("sso_"));
  }

  private static String write(String kind, Profile section) {
    return section.properties().entrySet().stream()
        .filter(each -> !hidesRole(section) || !each.getKey().startsWith("sso_"))
        .map(each -> each.getKey() + "=" + each.getValue().replace("\n", "\n ") + "\n")
        .collect(Collectors.joining("", "[" + kind + " " + section.name() + "]\n", ""));
  }
}
