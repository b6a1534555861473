package io.clusterrecovery.backup;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * A real host on which one kind of read fails. It repeats its first answer to each other read, so
 * that trials are quick and comparable.
 */
final class FailingHost {
  static final String REASON = "injected";

  enum Failure {
    TIME_OUT,
    KILL
  }

  private final RemoteHost real;
  private final Map<String, Object> answers = new ConcurrentHashMap<>();
  private final Set<String> reads = new ConcurrentSkipListSet<>();
  private volatile String failing = "";
  private volatile Failure failure = Failure.KILL;

  FailingHost(RemoteHost real) {
    this.real = real;
  }

  @SuppressWarnings("ReferenceEquality") // a proxy's own equals
  RemoteHost asHost() {
    return (RemoteHost)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {RemoteHost.class},
            (self, method, given) ->
                method.getName().equals("equals")
                    ? (Object) (self == given[0])
                    : answer(method, given));
  }

  void fail(String read, Failure how) {
    failing = read;
    failure = how;
  }

  /** {@return the kinds of reads since the last call} Ends the failure. */
  List<String> takeReads() {
    List<String> all = List.copyOf(reads);
    reads.clear();
    failing = "";
    return all;
  }

  private Object answer(Method method, Object[] given) throws Throwable {
    boolean read = Set.of("run", "read").contains(method.getName());
    String call = "";
    if (read) {
      String kind = given[0] instanceof Command command ? kindOf(command) : "file " + given[0];
      call =
          given[0] instanceof Command command
              ? command.arguments()
                  + (command.stdin() == null ? "" : Sha256.hex(command.stdin().reveal()))
              : kind;
      reads.add(kind);
      if (kind.equals(failing)) {
        return breakOff(given[0] instanceof Command);
      }
    }
    try {
      Object answer = answers.containsKey(call) ? answers.get(call) : method.invoke(real, given);
      if (read) {
        answers.put(call, answer);
      }
      return answer;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private CommandResult breakOff(boolean command) {
    if (failure == Failure.TIME_OUT) {
      throw new TimedOutException(
          REASON, Duration.ofSeconds(20), REASON, List.of(), "nothing", "Try again.", null);
    }
    CommandResult killed = new CommandResult(137, "", REASON, Duration.ZERO);
    if (!command) {
      throw HostCommands.failed(real, "reading a file", killed);
    }
    return killed;
  }

  /** The inventory reads different things by its arguments, and a script in Java has no name. */
  private static String kindOf(Command command) {
    String name = HostScripts.nameOf(command);
    List<String> words = command.arguments();
    return switch (name) {
      case "inventory.sh" -> name + words.subList(4, words.size());
      case "sh", "bash", "/bin/sh" ->
          words.get(2).substring(Math.max(0, words.get(2).length() - 80));
      default -> name;
    };
  }
}
