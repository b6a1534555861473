package io.clusterrecovery.internal.locks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.HostWrites;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.LockProof;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A host in memory that knows nothing but its lock. */
final class LockableHost {
  private final String name;
  final Map<String, String> records = new HashMap<>();
  boolean recordsUnreadable;
  String lock = "";
  boolean away;
  boolean broken;
  Runnable beforeSetting = () -> {};

  LockableHost(String name) {
    this.name = name;
  }

  RemoteHost port() {
    RemoteHost host = mock(RemoteHost.class);
    when(host.name()).thenReturn(name);
    when(host.read(any())).thenAnswer(call -> reached(() -> content(call.getArgument(0))));

    when(host.run(any())).thenAnswer(call -> reached(() -> run(call.getArgument(0))));
    return host;
  }

  LockEntry entry() {
    return LockEntry.of(lock);
  }

  private Optional<byte[]> content(String path) {
    if (!path.equals(HostLock.FILE)) {
      if (recordsUnreadable) {
        throw new RefusedException(new Refusal(Code.FILE_UNREADABLE, "Not read.", "Look."), null);
      }
      return Optional.ofNullable(records.get(path)).map(text -> text.getBytes(UTF_8));
    }
    return lock.isEmpty() ? Optional.empty() : Optional.of(lock.getBytes(UTF_8));
  }

  private CommandResult run(Command command) {
    LockProof.of(name, command).ifPresent(proof -> proof.requireIn(lock));
    if (HostScripts.nameOf(command).equals(HostWrites.SCRIPT_NAME)) {
      return new CommandResult(0, broken ? "Read-only file system" : "", "", Duration.ZERO);
    }
    return set(command.arguments());
  }

  private CommandResult set(List<String> arguments) {
    beforeSetting.run();
    if (broken) {
      return new CommandResult(1, "", "Read-only file system", Duration.ZERO);
    }
    String expected = arguments.get(4);
    String wanted = arguments.get(5);
    if (lock.equals(expected) || lock.equals(wanted)) {
      lock = wanted;
      arguments.stream().skip(7).forEach(file -> records.put(file, wanted));
      return new CommandResult(0, "", "", Duration.ZERO);
    }
    return new CommandResult(10, lock, "", Duration.ZERO);
  }

  private <T> T reached(Supplier<T> answer) {
    if (away) {
      throw new RefusedException(new Refusal(Code.HOST_UNREACHABLE, "No answer.", "Look."), null);
    }
    return answer.get();
  }
}
