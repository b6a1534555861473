package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.HostScripts;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.OptionalLong;

/** The etcd data that a host holds. */
public sealed interface HostData {

  /** There is none. */
  record None() implements HostData {}

  /** There is some, of that member of that cluster. */
  record Of(WalHead owner) implements HostData {}

  /** There is some, and whose it is cannot be told; the reason continues "…, since …". */
  record Unreadable(String why) implements HostData {}

  /** What a look at a host that may have stopped answering may take. */
  Duration LOOK_LIMIT = Duration.ofSeconds(10);

  /** Argument: data directory. */
  String SCRIPT = HostScripts.load(HostData.class, "data-owner.sh");

  /** Looks, without changing anything. */
  static HostData on(RemoteHost host, String dataDirectory) {
    CommandResult looked =
        runScript(host, "the check of etcd's data directory", SCRIPT, dataDirectory);
    String text = looked.text();
    if (text.startsWith("log ")) {
      return of(text.substring("log ".length()));
    }
    return text.equals("nolog") ? new Unreadable("the data has no log") : new None();
  }

  /** How many bytes of a database are there, those that are still coming included. */
  static OptionalLong received(RemoteHost host, String dataDirectory) {
    String script = HostScripts.load(HostData.class, "received-bytes.sh");
    CommandResult size = host.run(HostScripts.sh(script, dataDirectory).asRoot().limit(LOOK_LIMIT));
    return size.text().matches("\\d{1,18}")
        ? OptionalLong.of(Long.parseLong(size.text()))
        : OptionalLong.empty();
  }

  private static HostData of(String base64) {
    try {
      return new Of(WalHead.of(Base64.getDecoder().decode(base64)));
    } catch (IOException | IllegalArgumentException e) {
      return new Unreadable(FailureText.of(e));
    }
  }
}
