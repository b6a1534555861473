package io.clusterrecovery.ssh.internal.openssh;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import io.clusterrecovery.ssh.internal.Failures;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A failed login of the system's ssh. The patterns are messages of OpenSSH's sshconnect.c,
 * sshconnect2.c and packet.c. Words that no pattern knows show nothing of the host.
 *
 * @param said the standard error of ssh and its ProxyCommand
 * @param late the limit, if the SDK has ended ssh
 * @param hasAsked whether the server has just wanted more for the login, and so is on
 */
record LoginFailure(SshTarget target, String said, Optional<Duration> late, boolean hasAsked) {

  /** {@return whether the server is trusted and wants more for the login} */
  boolean isDenied() {
    return has("Permission denied \\(|Too many authentication failures");
  }

  RefusedException refusal(boolean hasTerminal) {
    String byHand = "'ssh %s'".formatted(target.name());
    if (has("revoked by file|is marked as revoked")) {
      return refuse(
          Code.HOST_KEY_REVOKED,
          Reach.ANSWERED,
          "its host key is revoked",
          "Find out which machine answers at this address. Do not continue before you know.");
    }
    if (has("has changed and you have requested strict checking")) {
      return refuse(
          Code.HOST_KEY_CHANGED,
          Reach.ANSWERED,
          "its host key has changed",
          "Find out which machine answers at this address. If the host was rebuilt, remove the old key with 'ssh-keygen -R', log in once with %s, and compare the fingerprint with the host's console."
              .formatted(byHand));
    }
    if (has("Host key verification failed")) {
      return refuse(
          Code.HOST_KEY_UNKNOWN,
          Reach.ANSWERED,
          "its host key is not known",
          "Log in once with %s, and compare the fingerprint with the host's console. The key must stay in a known hosts file."
              .formatted(byHand));
    }
    if (isDenied()) {
      return refuse(
          Code.HOST_ACCESS_DENIED,
          Reach.ANSWERED,
          "it has refused the login of user " + target.user(),
          "Check the login with %s.".formatted(byHand)
              + ConnectionFailures.suggestUser(target.user())
              + (hasTerminal
                  ? ""
                  : " If ssh asks a question, run this at a terminal, or open a shared connection first (ControlMaster and ControlPath)."));
    }
    if (hasAsked) {
      return refuse(
          Code.HOST_ACCESS_DENIED,
          Reach.ANSWERED,
          "it wants more for the login, and has got no answer in time",
          "Try again, and answer the questions of ssh. The SDK waits 2 minutes, and the server for its LoginGraceTime.");
    }
    if (has(
            "^ssh: connect to host .*: (Connection refused|\\w+ timed out|No route to host|Host is down)")
        && !target.hasProxyCommand()) {
      return refuse(
          Code.HOST_UNREACHABLE,
          Reach.SILENT,
          "cannot be reached at port " + target.port(),
          ConnectionFailures.CHECK_HOST);
    }
    SshTarget jump = target.jump();
    if (jump != null && has("timed out during banner exchange")) {
      return Reach.NOT_ASKED.mark(
          new Failures(target.address())
              .refused(
                  Code.HOST_UNREACHABLE,
                  "no SSH server answers at port %s through %s."
                      .formatted(target.port(), jump.address()),
                  ConnectionFailures.CHECK_HOST
                      + " If the host is only slow, raise ConnectTimeout."));
    }
    return refuse(
        Code.HOST_UNREACHABLE,
        Reach.NOT_ASKED,
        "ssh has not logged in"
            + (target.hasProxyCommand() ? " through its ProxyCommand" : "")
            + late.map(limit -> " within %s s".formatted(limit.toSeconds())).orElse(""),
        "Try %s, and correct what it reports. If it is only slow, raise ConnectTimeout."
            .formatted(byHand));
  }

  private boolean has(String pattern) {
    return Pattern.compile(pattern, Pattern.MULTILINE).matcher(said).find();
  }

  /** The words can be those of another ssh in the ProxyCommand, about another host. */
  private RefusedException refuse(Code code, Reach reach, String found, String next) {
    return (target.hasProxyCommand() ? Reach.NOT_ASKED : reach)
        .mark(
            new Failures(target.address())
                .refused(code, found + (said.isBlank() ? "." : ". " + SshLog.quote(said)), next));
  }
}
