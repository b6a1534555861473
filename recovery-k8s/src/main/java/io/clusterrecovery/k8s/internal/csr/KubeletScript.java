package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Running;
import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Unknown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The look at a host: for how long its kubelet has been running, whether that kubelet asks for its
 * serving certificate, and which keys it has on disk.
 *
 * <p>Ages are by the host's monotonic clock, so that it does not matter how its wall clock goes. Of
 * a key only the digest of its public half leaves the host.
 */
final class KubeletScript {
  private static final String PROCESS = load("kubelet-process.sh");

  static final String TEXT = PROCESS + load("kubelet.sh");

  /** Makes a key there and prints the request; takes the node's name. */
  static final String MAKE_KEY = PROCESS + load("kubelet-key.sh");

  /** Takes the certificate for that key. */
  static final String TAKE_CERTIFICATE = PROCESS + load("kubelet-certificate.sh");

  private static final int DIGEST_CHARACTERS = 32;

  /** The digest of nothing: the host could not read the key. */
  private static final String NOTHING = "e3b0c44298fc1c149afbf4c8996fb924";

  private KubeletScript() {}

  /**
   * {@return what the look has found}
   *
   * @param before a time before the look, by the API server's clock
   */
  static KubeletObservation read(String out, Instant before) {
    List<Duration> ages = new ArrayList<>();
    Map<String, String> keys = new HashMap<>();
    Optional<Boolean> serving = Optional.empty();
    boolean lacksCertificate = false;
    for (String line : out.lines().toList()) {
      String[] words = line.split(" ");
      if (words.length == 4 && words[0].equals("kubelet")) {
        ages.add(age(words));
      } else if (words.length == 2 && words[0].equals("serving")) {
        serving = Optional.of(words[1].equalsIgnoreCase("true"));
      } else if (line.equals("no certificate")) {
        lacksCertificate = true;
      } else if (words.length > 2 && words[0].equals("key") && !words[2].startsWith(NOTHING)) {
        keys.put(words[1], words[2].substring(0, Math.min(DIGEST_CHARACTERS, words[2].length())));
      }
    }
    if (ages.size() != 1) {
      return new Unknown(
          ages.isEmpty()
              ? "no kubelet is running on its host"
              : "several kubelets are running on its host");
    }
    return new Running(
        before.minus(ages.get(0)),
        keys,
        serving,
        lacksCertificate,
        out.lines().anyMatch("expired certificate"::equals));
  }

  private static Duration age(String[] words) {
    double started = Double.parseDouble(words[1]) / Double.parseDouble(words[2]);
    return Duration.ofMillis(Math.round((Double.parseDouble(words[3]) - started) * 1000));
  }

  private static String load(String file) {
    return HostScripts.load(KubeletScript.class, file);
  }
}
