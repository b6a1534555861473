package io.clusterrecovery.ssh.internal.login;

import com.jcraft.jsch.AgentIdentityRepository;
import com.jcraft.jsch.Identity;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.SSHAgentConnector;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.login.KeyFileReader.Unusable;
import io.clusterrecovery.ssh.internal.login.KeyFileReader.Usable;
import io.clusterrecovery.ssh.internal.trust.PublicKey;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the keys and certificates of one login, in files and in an agent. */
final class KeyFinder {
  private final Login login;
  private final Failures failures;

  /** The signer of each key. A file does so rather than an agent, which may ask a person first. */
  private final Map<PublicKey, Identity> signers = new HashMap<>();

  private final Map<PublicKey, Certified> certificates = new HashMap<>();
  private final List<String> absent = new ArrayList<>();
  private final List<Skipped> skipped = new ArrayList<>();

  KeyFinder(Login login, Failures failures) {
    this.login = login;
    this.failures = failures;
  }

  private record Certified(String file, UserCertificate certificate) {}

  /** A file that is there and is of no use, unless an agent signs for its key. */
  private record Skipped(String found, @Nullable PublicKey key) {}

  /** {@return the keys in the order in which they are offered, at least one} */
  List<Identity> find() {
    requireAlgorithms();
    List<PublicKey> files = login.files().stream().flatMap(this::ofFile).toList();
    List<PublicKey> named = login.certificates().stream().flatMap(this::namedCertificate).toList();
    Path socket = login.agent();
    List<PublicKey> agent = socket == null ? List.of() : ofAgent(socket);
    List<PublicKey> order =
        login.named()
            ? KeyOrder.ofCaller(files, agent)
            : KeyOrder.ofOpenssh(named, files, agent, login.agentOnlyFor());
    List<Identity> found = order.stream().flatMap(this::usable).toList();
    if (found.isEmpty()) {
      throw noKey();
    }
    return found;
  }

  /** {@return what is wrong with each file that is there and is not used} */
  List<String> leftOut() {
    return skipped.stream()
        .filter(s -> s.key() == null || !signers.containsKey(s.key()))
        .map(Skipped::found)
        .toList();
  }

  /**
   * Without its classes in META-INF/versions, JSch takes Java for version 8, and needs Bouncy
   * Castle for X25519 and Ed25519.
   */
  private void requireAlgorithms() {
    if (JSch.getConfig("xdh").endsWith(".bc.XDH")) {
      try {
        Class.forName(
            "org.bouncycastle.crypto.CipherParameters", false, JSch.class.getClassLoader());
      } catch (ClassNotFoundException e) {
        throw refused(
            "this program's jar hides the algorithms that the SSH library has for Java 17.",
            "Add 'Multi-Release: true' to the manifest of the jar.",
            e);
      }
    }
  }

  private Stream<PublicKey> ofFile(KeyFile file) {
    KeyFileReader.Read read = KeyFileReader.read(file);
    Optional<PublicKey> key =
        read instanceof Unusable problem
            ? withoutPrivateHalf(file, problem)
            : Optional.of(signer(((Usable) read).key()));
    return Stream.concat(key.stream(), certificate(file.certificate()));
  }

  private PublicKey signer(Identity identity) {
    PublicKey key = PublicKey.of(identity.getPublicKeyBlob());
    signers.putIfAbsent(key, identity);
    return key;
  }

  /** A file that nobody insists on, or whose private half may be in the agent, may be of no use. */
  private Optional<PublicKey> withoutPrivateHalf(KeyFile file, Unusable problem) {
    if (login.named() && !(problem.elsewhere() && login.agent() != null)) {
      throw refused(problem.found(), problem.next(), problem.cause());
    }
    PublicKey key = problem.key() == null ? file.publicKey().orElse(null) : problem.key();
    if (problem.cause() instanceof NoSuchFileException) {
      absent.add(problem.found());
    } else {
      skipped.add(new Skipped(problem.found(), key));
    }
    return Optional.ofNullable(key);
  }

  private Stream<PublicKey> namedCertificate(Path file) {
    List<PublicKey> found = certificate(file).toList();
    if (found.isEmpty()) {
      skipped.add(new Skipped("the file " + file + " holds no certificate of a user.", null));
    }
    return found.stream();
  }

  private Stream<PublicKey> certificate(Path file) {
    return KeyFile.publicKeyIn(file).stream().flatMap(k -> certificate(k, file.toString()));
  }

  private Stream<PublicKey> certificate(PublicKey shown, String name) {
    Optional<UserCertificate> certificate = UserCertificate.of(shown);
    certificate.ifPresent(c -> certificates.putIfAbsent(shown, new Certified(name, c)));
    return certificate.stream().map(UserCertificate::shown);
  }

  private List<PublicKey> ofAgent(Path socket) {
    SSHAgentConnector agent = new SSHAgentConnector(new AgentSockets(), socket);
    if (!agent.isAvailable() && login.named()) {
      throw refused(
          "the ssh-agent at " + socket + " does not answer.",
          "Start the ssh-agent, or use a private key with %s.".formatted(Setting.IDENTITY),
          null);
    }
    return new AgentIdentityRepository(agent)
        .getIdentities().stream().flatMap(this::ofAgent).toList();
  }

  private Stream<PublicKey> ofAgent(Identity identity) {
    PublicKey key = signer(identity);
    return UserCertificate.is(key) ? certificate(key, identity.getName()) : Stream.of(key);
  }

  /** {@return what offers a key, unless nothing signs for it} */
  private Stream<Identity> usable(PublicKey key) {
    Certified certified = certificates.get(key);
    if (certified == null) {
      return Stream.ofNullable(signers.get(key));
    }
    Identity signer = signers.get(certified.certificate().key());
    if (signer == null) {
      // An agent can hold the certificate, and sign for that alone.
      signer = signers.get(key);
    }
    if (signer == null) {
      String found = "the private key for the certificate " + certified.file() + " was not found.";
      skipped.add(new Skipped(found, null));
      return Stream.empty();
    }
    return Stream.of(new CertifiedKey(certified.file(), certified.certificate(), signer));
  }

  private RefusedException noKey() {
    List<String> seen = new ArrayList<>(absent);
    seen.addAll(leftOut());
    seen.add(
        login.agent() == null
            ? "no ssh-agent is set."
            : "the ssh-agent at " + login.agent() + " has no key for this host.");
    return refused(
        "there is no key for the login: " + String.join(" ", seen),
        "Use a private key with %s, or add a key to the ssh-agent with ssh-add. For a passphrase or another way to log in, use %s."
            .formatted(Setting.IDENTITY, Setting.SYSTEM_SSH),
        null);
  }

  private RefusedException refused(String found, String next, @Nullable Throwable cause) {
    return failures.refused(Code.HOST_ACCESS_DENIED, found, next, cause);
  }
}
