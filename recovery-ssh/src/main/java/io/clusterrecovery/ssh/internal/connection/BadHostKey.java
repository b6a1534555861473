package io.clusterrecovery.ssh.internal.connection;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.trust.HostTrust.Verdict;
import io.clusterrecovery.ssh.internal.trust.TrustedKeys;
import io.clusterrecovery.ssh.internal.trust.TrustedKeys.Shown;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Why the key of a host was not accepted. */
final class BadHostKey {
  private static final String FIND_OUT =
      "Find out which machine answers at this address. Do not continue before you know.";

  private BadHostKey() {}

  static RefusedException of(
      TrustedKeys keys, SshSettings settings, Failures failures, @Nullable Throwable cause) {
    Set<Verdict> verdicts =
        keys.rejected().stream().map(Shown::verdict).collect(Collectors.toSet());
    String shown =
        keys.rejected().stream()
            .map(s -> "%s (%s)".formatted(s.key().fingerprint(), s.key().type()))
            .collect(Collectors.joining(" and "));
    if (verdicts.contains(Verdict.REVOKED)) {
      return revoked("the host key %s".formatted(shown), settings, failures, cause);
    }
    return verdicts.contains(Verdict.CHANGED)
        ? changed(shown, keys.trust().expected(), failures, cause)
        : unknown(shown, settings, failures, cause);
  }

  static RefusedException revoked(
      String key, SshSettings settings, Failures failures, @Nullable Throwable cause) {
    return failures.refused(
        Code.HOST_KEY_REVOKED,
        "%s is marked as revoked in %s.".formatted(key, settings.trust().placesOfRevoked()),
        FIND_OUT,
        cause);
  }

  static RefusedException certificate(
      String said, SshSettings settings, Failures failures, @Nullable Throwable cause) {
    return failures.refused(
        Code.HOST_CERTIFICATE_REJECTED,
        "its host certificate was not accepted (%s).".formatted(said),
        "Issue a host certificate with an authority that is listed in %s, or trust the host key by its fingerprint."
            .formatted(settings.trust().places()),
        cause);
  }

  private static RefusedException changed(
      String shown, String expected, Failures failures, @Nullable Throwable cause) {
    return failures.refused(
        Code.HOST_KEY_CHANGED,
        "its host key is %s, but %s.".formatted(shown, expected),
        "Find out which machine answers at this address. If the host was rebuilt, compare the fingerprint with the host's console, then %s."
            .formatted(Setting.ACCEPT_REBUILT_KEY),
        cause);
  }

  private static RefusedException unknown(
      String shown, SshSettings settings, Failures failures, @Nullable Throwable cause) {
    return failures.refused(
        Code.HOST_KEY_UNKNOWN,
        "its host key %s is not in %s.".formatted(shown, settings.trust().places()),
        "Compare the fingerprint with the host's console. Then add the key to the known hosts file%s."
            .formatted(Setting.OR_ACCEPT_HOST_KEY),
        cause);
  }
}
