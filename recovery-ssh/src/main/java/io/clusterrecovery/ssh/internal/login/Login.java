package io.clusterrecovery.ssh.internal.login;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys to log in with.
 *
 * @param named whether the caller named them, so that each must be usable; those that are only
 *     looked for are left out where they are not
 * @param files private keys in files
 * @param certificates certificates for any of the keys, besides those beside the files
 * @param agent the socket of an ssh-agent, or null for none
 * @param agentOnlyFor whether the agent's other keys are left out
 */
public record Login(
    boolean named,
    List<KeyFile> files,
    List<Path> certificates,
    @Nullable Path agent,
    boolean agentOnlyFor) {
  /** OpenSSH's default key files, in its order, without the outdated types. */
  private static final List<String> DEFAULTS =
      List.of("id_rsa", "id_ecdsa", "id_ecdsa_sk", "id_ed25519", "id_ed25519_sk");

  public static Login with(Optional<KeyFile> file, Optional<Path> agent) {
    return new Login(true, file.stream().toList(), List.of(), agent.orElse(null), false);
  }

  /** {@return the keys that OpenSSH would use if nobody names one} */
  public static Login byDefault(Path home, Map<String, String> environment) {
    return new Login(false, defaults(home), List.of(), agent(environment).orElse(null), false);
  }

  public static List<KeyFile> defaults(Path home) {
    Path folder = home.resolve(".ssh");
    return DEFAULTS.stream().map(folder::resolve).map(f -> new KeyFile(f, null)).toList();
  }

  public static Optional<Path> agent(Map<String, String> environment) {
    return Stream.ofNullable(environment.get("SSH_AUTH_SOCK"))
        .filter(s -> !s.isBlank())
        .map(Path::of)
        .findFirst();
  }
}
