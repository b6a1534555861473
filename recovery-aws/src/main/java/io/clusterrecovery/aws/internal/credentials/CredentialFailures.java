package io.clusterrecovery.aws.internal.credentials;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.failure.Causes;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.AwsClient;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.profiles.ProfileFileLocation;

/**
 * The refusals for a call that was never sent, because the AWS SDK got no credentials for it. The
 * SDK names neither the profile nor what helps, so that is taken from the configuration files.
 */
public final class CredentialFailures {
  /** The services that the AWS SDK asks for credentials. */
  private static final Set<String> ISSUERS = Set.of("Sts", "Sso", "SsoOidc", "Signin");

  private static final Pattern WORDS =
      Pattern.compile("(?i)credential|token|profile|session|authenticate");
  private static final Pattern PROCESS =
      Pattern.compile("Command returned non-zero exit value (.*)");

  /**
   * The AWS SDK's words for an incomplete profile, in ProfileCredentialsUtils and
   * ProfileTokenProviderLoader.
   */
  private static final Pattern INCOMPLETE =
      Pattern.compile(
          "(?i)property '\\w+' was not configured|'\\w+' must be set|sso-session section not found");

  private static final String AGAIN = " Then run the step again.";

  private final Throwable failure;

  /** The whole message. That of a chain of providers is longer than {@link FailureText} keeps. */
  private final String words;

  private final CredentialSource source;
  private final String origin;

  private CredentialFailures(Throwable failure, String words, CredentialSource source) {
    this.words = words;
    this.failure = failure;
    this.source = source;
    this.origin = source.origin();
  }

  /** {@return the reason and what to do about it; empty if the credentials are not the reason} */
  public static Optional<Refusal> of(Throwable failure, String words, AwsClient client) {
    return isOne(failure)
        ? Optional.of(new CredentialFailures(failure, words, CredentialSource.of(client)).told())
        : Optional.empty();
  }

  static Refusal of(Throwable failure, CredentialSource source) {
    return new CredentialFailures(failure, FailureText.of(failure), source).told();
  }

  static boolean isOne(Throwable failure) {
    if (failure instanceof AwsServiceException answer) {
      return ISSUERS.contains(issuer(answer));
    }
    boolean network =
        Causes.chain(failure).anyMatch(t -> t instanceof IOException && !isOfAFile(t));
    return !network
        && (Causes.chain(failure).anyMatch(CredentialFailures::isOfAFile)
            || WORDS.matcher(FailureText.of(failure)).find());
  }

  private Refusal told() {
    if (failure instanceof AwsServiceException answer && !issuer(answer).equals("Sso")) {
      return ofRole(answer);
    }
    Optional<String> token =
        source.tokenFile().or(() -> source.setting(origin, "web_identity_token_file"));
    if (token.isPresent()) {
      return ofToken(token.get(), Code.CLOUD_ACCESS_DENIED);
    }
    if (!source.exists(origin)) {
      return ofUnknownProfile();
    }
    if (has("sso_session") || has("sso_start_url")) {
      return ofSingleSignOn();
    }
    if (has("login_session")) {
      return ended("The login session", "aws login");
    }
    if (has("credential_process")) {
      return ofProcess();
    }
    return denied(
        "The profile '%s' has no complete credentials.".formatted(origin),
        "Run: aws configure --profile %s. Or choose another profile: %s."
            .formatted(origin, source.names()));
  }

  private Refusal ofSingleSignOn() {
    if (failure instanceof AwsServiceException answer && answer.statusCode() != 401) {
      return denied(
          "Single sign-on refuses the role of profile '%s': %s.".formatted(origin, said(answer)),
          "Check sso_account_id and sso_role_name in %s, and who may use this role."
              .formatted(file()));
    }
    Optional<String> gap = INCOMPLETE.matcher(words).results().map(MatchResult::group).findFirst();
    if (gap.isPresent()) {
      return denied(
          "The settings of profile '%s' for single sign-on are incomplete: %s."
              .formatted(origin, gap.get()),
          "Run: aws configure sso --profile %s.".formatted(origin));
    }
    return ended("The single sign-on session", "aws sso login");
  }

  private Refusal ended(String session, String command) {
    return new Refusal(
        Code.CLOUD_CREDENTIALS_EXPIRED,
        "%s of profile '%s' has ended.".formatted(session, origin),
        "Run: %s --profile %s.%s".formatted(command, origin, AGAIN));
  }

  /** The program's output is not repeated, since that may be a key; what it complained of is. */
  private Refusal ofProcess() {
    String why =
        PROCESS
            .matcher(FailureText.of(failure))
            .results()
            .map(found -> "exit status " + found.group(1))
            .findFirst()
            .orElse("its output is not what AWS expects");
    return denied(
        "The credential_process of profile '%s' failed: %s.".formatted(origin, why),
        "Run this command from %s in a shell, and correct what it reports.".formatted(file()));
  }

  private Refusal ofToken(String file, Code code) {
    return new Refusal(
        code,
        code == Code.CLOUD_CREDENTIALS_EXPIRED
            ? "The web identity token in '%s' has expired.".formatted(file)
            : "The web identity token in '%s' cannot be used.".formatted(file),
        "Write a new token to this file, or choose another profile: %s.%s"
            .formatted(source.names(), AGAIN));
  }

  private Refusal ofUnknownProfile() {
    if (!origin.equals(source.profile())) {
      return denied(
          "The profile '%s' has the source_profile '%s', which does not exist."
              .formatted(source.profile(), origin),
          "Correct source_profile in %s. Profiles: %s.".formatted(file(), source.names()));
    }
    return origin.equals("default")
        ? denied(
            "There are no AWS credentials.",
            "Set AWS_PROFILE to one of your profiles (%s), or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
                .formatted(source.names()))
        : denied(
            "There is no AWS profile '%s'.".formatted(origin),
            "Choose one of your profiles: %s.".formatted(source.names()));
  }

  private Refusal ofRole(AwsServiceException answer) {
    boolean expired = code(answer).startsWith("ExpiredToken");
    Optional<String> token =
        source.tokenFile().or(() -> source.setting(origin, "web_identity_token_file"));
    if (expired && token.isPresent()) {
      return ofToken(token.get(), Code.CLOUD_CREDENTIALS_EXPIRED);
    }
    if (expired) {
      return new Refusal(
          Code.CLOUD_CREDENTIALS_EXPIRED,
          "The credentials of profile '%s' have expired.".formatted(origin),
          "Get new credentials for this profile." + AGAIN);
    }
    String found =
        "The role of profile '%s' cannot be assumed: %s.".formatted(source.profile(), said(answer));
    // The AWS SDK for Java never asks for the code.
    return source.setting(source.profile(), "mfa_serial").isPresent()
        ? denied(
            found,
            "The role needs an MFA code, which the AWS command line asks for. Run in the shell from"
                + " which you start this program: eval \"$(aws configure export-credentials"
                + " --profile %s --format env)\".".formatted(source.profile()))
        : denied(
            found,
            "Check role_arn in %s, the trust policy of the role, and the permission sts:AssumeRole. This shows who asks: aws sts get-caller-identity --profile %s."
                .formatted(file(), origin));
  }

  private static Refusal denied(String found, String next) {
    return new Refusal(Code.CLOUD_ACCESS_DENIED, found, next + AGAIN);
  }

  private boolean has(String setting) {
    return source.setting(origin, setting).isPresent();
  }

  private static String file() {
    return ProfileFileLocation.configurationFilePath().toString();
  }

  private static boolean isOfAFile(Throwable failure) {
    return failure instanceof FileSystemException;
  }

  private static String issuer(AwsServiceException answer) {
    return answer.awsErrorDetails() == null
        ? ""
        : String.valueOf(answer.awsErrorDetails().serviceName());
  }

  private static String code(AwsServiceException answer) {
    return answer.awsErrorDetails() == null
        ? ""
        : String.valueOf(answer.awsErrorDetails().errorCode());
  }

  private static String said(AwsServiceException answer) {
    return Stream.of(code(answer), answer.awsErrorDetails().errorMessage())
        .filter(part -> part != null && !part.isBlank())
        .collect(Collectors.joining(": "))
        .replaceFirst("\\.$", "");
  }
}
