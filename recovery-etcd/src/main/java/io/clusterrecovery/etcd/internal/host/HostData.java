package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.time.Duration;
import java.util.OptionalLong;

/** The etcd data that a host holds. */
public sealed interface HostData {

  /** There is none. */
  record None() implements HostData {}

  /** There is some, of that member of that cluster. */
  record Of(WalHead owner) implements HostData {}

  /** There is some, and whose it is cannot be told; the reason continues "…, since …". */
  record Unreadable(String why) implements HostData {}

  /** The limit of a look at a host that may have stopped answering. */
  Duration LOOK_LIMIT = Duration.ofSeconds(10);

  /** Looks, without changing anything. */
  static HostData on(RemoteHost host, String dataDirectory) {
    return DataFiles.on(host, dataDirectory, dataDirectory + DataFiles.USUAL_LOG).data();
  }

  /** The bytes of a database on the host, including those of an unfinished transfer. */
  static OptionalLong received(RemoteHost host, String dataDirectory) {
    String script = HostScripts.load(HostData.class, "received-bytes.sh");
    Command look = HostScripts.sh(script, dataDirectory).asRoot().limit(LOOK_LIMIT);
    CommandResult size =
        ReadOnlyWork.run(() -> HostCommands.runChecked(host, "measuring etcd's data", look));
    return size.text().matches("\\d{1,18}")
        ? OptionalLong.of(Long.parseLong(size.text()))
        : OptionalLong.empty();
  }
}
