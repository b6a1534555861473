package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.Logger;
import com.jcraft.jsch.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The algorithms that a server offers. The library tells this in its log alone; without it, keys
 * are tried that the server cannot accept, and each try counts.
 */
final class ServerOffer implements Logger {
  private static final Pattern HOST_KEYS =
      Pattern.compile("server proposal: host key algorithms: (.*)");
  private static final Pattern SIGNATURES = Pattern.compile("server-sig-algs=<(.*)>");

  /** The lines of KeyExchange.guess, by the keywords of ssh_config(5). */
  private static final Map<String, Pattern> CHOICES =
      Map.of(
          "KexAlgorithms",
          Pattern.compile("kex: algorithm: (\\S+)"),
          "HostKeyAlgorithms",
          Pattern.compile("kex: host key algorithm: (\\S+)"),
          "Ciphers",
          Pattern.compile("kex: client->server cipher: (\\S+) .*"),
          "MACs",
          Pattern.compile("kex: client->server .* MAC: (hmac\\S+) .*"));

  private final Map<String, String> chosen = new ConcurrentHashMap<>();
  private final Logger log = JSch.getLogger();
  private @Nullable Session session;
  private volatile List<String> hostKeys = List.of();

  /** Listens to a session that is not connected yet, and has it log in by what the server knows. */
  void listenTo(Session given) {
    session = given;
    given.setLogger(this);
  }

  /** {@return the algorithms of its host keys, none if it has not said them} */
  List<String> hostKeys() {
    return hostKeys;
  }

  /** {@return the algorithms on which both sides have agreed, by their keywords} */
  Map<String, String> chosen() {
    return chosen;
  }

  @Override
  public boolean isEnabled(int level) {
    return level == INFO || log.isEnabled(level);
  }

  @Override
  public void log(int level, String message) {
    CHOICES.forEach((keyword, line) ->
        line.matcher(message).results().forEach(found -> chosen.put(keyword, found.group(1))));
    Matcher keys = HOST_KEYS.matcher(message);
    if (keys.matches()) {
      hostKeys = List.of(keys.group(1).split(",", -1));
    }
    Matcher signatures = SIGNATURES.matcher(message);
    Session listened = session;
    if (signatures.matches() && listened != null) {
      List<String> known = List.of(signatures.group(1).split(",", -1));
      listened.setConfig("PubkeyAcceptedAlgorithms", Algorithms.logins(known));
    }
    if (log.isEnabled(level)) {
      log.log(level, message);
    }
  }
}
