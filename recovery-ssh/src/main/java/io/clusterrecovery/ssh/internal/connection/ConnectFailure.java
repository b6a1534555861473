package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.JSchAlgoNegoFailException;
import com.jcraft.jsch.JSchHostKeyException;
import com.jcraft.jsch.JSchRevokedHostKeyException;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.TurnedAway;
import io.clusterrecovery.ssh.internal.config.IgnoredKeywords;
import io.clusterrecovery.ssh.internal.config.IgnoredKeywords.Topic;
import java.io.EOFException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Why a connection was not made. */
final class ConnectFailure {
  /** The library's messages when a server turns the user or the key down. */
  private static final List<String> DENIED = List.of("auth fail", "auth cancel");

  private static final String TOO_MANY = "too many authentication failures";

  /** The start of the library's message about a wrong host certificate. */
  private static final String CERTIFICATE_REFUSED = "rejected HostKey";

  /** The methods that the server still offers; see Session.connect in JSch. */
  private static final Pattern METHODS = Pattern.compile("for methods '(.+)'");

  private ConnectFailure() {}

  /** {@return the refusal, with the misspelt keywords that can be its cause} */
  static RefusedException withSlips(RefusedException e, SshSettings settings) {
    List<String> slips = settings.ignored().slips();
    if (slips.isEmpty() || e.code() == Code.INTERRUPTED || ConnectionFailures.isTurnedAway(e)) {
      return e;
    }
    // The connection may have gone to another place than was meant, so silence proves nothing.
    Reach reach = FailedObservation.of(e).reach();
    return (reach == Reach.ANSWERED ? reach : Reach.NOT_ASKED)
        .mark(
            Refusals.refused(
                e.code(),
                e.found() + " " + String.join(" ", slips),
                "Correct the SSH configuration. If that does not help: " + e.next(),
                e));
  }

  /** {@return the refusal, with the ignored keywords that can be its cause} */
  static RefusedException withIgnored(RefusedException e, SshSettings settings) {
    IgnoredKeywords all = settings.ignored();
    Reach reach = FailedObservation.of(e).reach();
    List<String> keywords =
        switch (e.code()) {
          case HOST_KEY_UNKNOWN, HOST_KEY_CHANGED, HOST_CERTIFICATE_REJECTED ->
              all.about(Topic.TRUST, Topic.ROUTE);
          case HOST_ACCESS_DENIED -> all.about(Topic.LOGIN, Topic.ROUTE);
          case HOST_UNREACHABLE ->
              e.getCause() instanceof JSchAlgoNegoFailException
                  ? all.about(Topic.ALGORITHMS)
                  : all.about(Topic.ROUTE);
          default -> List.of();
        };
    if (keywords.isEmpty() || ConnectionFailures.isTurnedAway(e)) {
      return e;
    }
    // ssh may reach the host, or know its key, so neither silence nor another key proves anything.
    return (reach == Reach.ANSWERED ? reach : Reach.NOT_ASKED)
        .mark(
            Refusals.refused(
                e.code(),
                e.found() + " " + IgnoredKeywords.describe(keywords),
                Setting.SYSTEM_SSH.isIn(e.next())
                    ? e.next()
                    : ConnectionFailures.USE_SYSTEM_SSH + " If ssh fails too: " + e.next(),
                e));
  }

  /** {@return whether the connection failed because of the key that the host has shown} */
  static boolean isOfKey(@Nullable Throwable cause, ConnectionCredentials proof) {
    return !proof.host().rejected().isEmpty()
        && (cause instanceof JSchHostKeyException || cause instanceof JSchAlgoNegoFailException);
  }

  static RefusedException of(
      @Nullable Throwable cause,
      ConnectionCredentials proof,
      SshSettings settings,
      Failures failures) {
    if (isOfKey(cause, proof)) {
      return BadHostKey.of(proof.host(), settings, failures, cause);
    }
    String said = said(cause);
    if (cause instanceof JSchRevokedHostKeyException) {
      return BadHostKey.revoked(
          "its host key, or the authority of its certificate,", settings, failures, cause);
    }
    if (cause instanceof JSchHostKeyException || said.startsWith(CERTIFICATE_REFUSED)) {
      return BadHostKey.certificate(said, settings, failures, cause);
    }
    String message = proof.message().text();
    // Not HOST_UNREACHABLE: a host that boots shows a sign of life.
    if (proof.message().saysBooting()) {
      return failures.refused(
          Code.HOST_ACCESS_DENIED,
          "it accepts no login of user %s yet, and says: %s".formatted(settings.user(), message),
          "Wait until the host has booted, then try again.",
          cause);
    }
    if (said.toLowerCase(Locale.ROOT).contains(TOO_MANY)) {
      return failures.refused(
          Code.HOST_ACCESS_DENIED,
          "it ended the login of user %s after too many keys. These keys were to be tried: %s.%s"
              .formatted(settings.user(), proof.login().names(), proof.login().notTried()),
          "Name the right key with %s and IdentitiesOnly in the OpenSSH configuration."
              .formatted(Setting.IDENTITY_OR_FILE),
          cause);
    }
    List<String> methods =
        METHODS
            .matcher(said)
            .results()
            .flatMap(found -> Stream.of(found.group(1).split(",", -1)))
            .toList();
    if (!methods.isEmpty() && !methods.contains("publickey")) {
      return failures.refused(
          Code.HOST_ACCESS_DENIED,
          "it wants a login of user %s by %s. The built-in SSH client logs in only with a key."
              .formatted(settings.user(), String.join(" or ", methods)),
          ConnectionFailures.USE_SYSTEM_SSH,
          cause);
    }
    if (DENIED.stream().anyMatch(said.toLowerCase(Locale.ROOT)::contains)) {
      return failures.refused(
          Code.HOST_ACCESS_DENIED,
          "it does not accept user %s with the key %s (%s).%s%s"
              .formatted(
                  settings.user(),
                  proof.login().names(),
                  said,
                  proof.login().notTried(),
                  message.isEmpty() ? "" : " The server says: " + message),
          "Add the public key to the authorized_keys file of that user, or use another user or"
              + " key."
              + ConnectionFailures.suggestUser(settings.user())
              + (methods.size() > 1
                  ? " For the server's other methods, use %s.".formatted(Setting.SYSTEM_SSH)
                  : ""),
          cause);
    }
    if (cause != null && Causes.root(cause) instanceof UnknownHostException) {
      return unknownName(failures, cause);
    }
    if (cause instanceof JSchAlgoNegoFailException) {
      return failures.refused(
          Code.HOST_UNREACHABLE,
          "it supports no SSH algorithm that the built-in SSH client accepts (" + said + ").",
          ConnectionFailures.USE_SYSTEM_SSH,
          cause);
    }
    return unreachable(
        "cannot be reached at port " + settings.port() + way(settings) + ": " + said,
        failures,
        cause);
  }

  /**
   * For a server that closes the connection before it says who it is. A server that gives a reason
   * is alive, and must not count as a host that is off. A silent close can come from a proxy.
   */
  static RefusedException turnedAway(String said, Failures failures, @Nullable Throwable cause) {
    return failures.refused(
        said.isEmpty() ? Code.HOST_UNREACHABLE : Code.HOST_ACCESS_DENIED,
        "its SSH server closes the connection at once%s."
            .formatted(said.isEmpty() ? "" : " (" + said + ")"),
        "Wait a minute, then try again. The server may have locked this machine out for a while"
            + " (PerSourcePenalties), or may have too many logins at a time (MaxStartups). If that"
            + " does not help, check the log of the SSH server.",
        said.isEmpty() ? cause : new TurnedAway(said, cause));
  }

  static RefusedException unknownName(Failures failures, Throwable cause) {
    return failures.refused(
        Code.HOST_UNREACHABLE,
        "cannot be reached: this machine does not resolve that host name.",
        "Check the spelling. Or give the host's address, or a Host of your SSH configuration.",
        cause);
  }

  static RefusedException late(
      Reach reach, SshSettings settings, Failures failures, Throwable cause) {
    TimeOuts.report();
    String found =
        String.format(
            Locale.ROOT,
            "no SSH connection at port %s%s within %.1f s",
            settings.port(),
            way(settings),
            (reach == Reach.ANSWERED ? settings.connectLimit() : settings.limits().greeting())
                    .toMillis()
                / 1_000.0);
    return reach == Reach.ANSWERED
        ? failures.refused(
            Code.HOST_UNREACHABLE,
            found + ": its SSH server answers, but the login has not ended.",
            FailedObservation.underWay().why().next(),
            cause)
        : unreachable(found, failures, cause);
  }

  private static String way(SshSettings settings) {
    SshSettings via = settings.via();
    return via == null ? "" : " through " + via.address();
  }

  private static RefusedException unreachable(
      String found, Failures failures, @Nullable Throwable cause) {
    return failures.refused(
        Code.HOST_UNREACHABLE, found + ".", ConnectionFailures.CHECK_HOST, cause);
  }

  private static String said(@Nullable Throwable failure) {
    Throwable deepest = failure == null ? null : Causes.root(failure);
    return deepest == null || deepest instanceof EOFException
        ? "the connection was closed"
        : FailureText.of(deepest);
  }
}
