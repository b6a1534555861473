package io.clusterrecovery.internal.locks;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.internal.preflight.Fleet;
import io.clusterrecovery.internal.preflight.FleetResult;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.HostWrites;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.LockProof;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The lock of one host, a file there that is changed by compare-and-set alone.
 *
 * <p>Whoever compares and sets holds the kernel's lock of its folder meanwhile, which ends with the
 * shell, and makes sure that it is still that folder; the file is replaced by renaming. So two
 * operators never both succeed, and a broken connection leaves the file as it was or as it should
 * be.
 */
final class HostLock {
  static final String FILE = LockEntry.FILE;
  static final Duration LIMIT = Duration.ofSeconds(20);

  private static final Duration LOOK_LIMIT = Duration.ofSeconds(15);
  private static final int OTHER = 10;
  private static final int NO_PROGRAM = 127;
  private static final String EMPTY_FILE = "?";
  private static final String SCRIPT = HostScripts.load(HostLock.class, "set-lock.sh");

  private final RemoteHost host;
  private @Nullable String transport;

  HostLock(RemoteHost host) {
    this.host = host;
  }

  /** Reads the locks of these hosts at the same time, and does not wait for a host to return. */
  static FleetResult<String> readAll(Collection<RemoteHost> hosts) {
    return askAll(hosts, "reading the lock", host -> new HostLock(host).seen());
  }

  /** Likewise for any short read. */
  static <T> FleetResult<T> askAll(
      Collection<RemoteHost> hosts, String action, Function<RemoteHost, T> read) {
    return askAll(hosts, action, LOOK_LIMIT, read);
  }

  static <T> FleetResult<T> askAll(
      Collection<RemoteHost> hosts, String action, Duration limit, Function<RemoteHost, T> read) {
    return hosts.isEmpty()
        ? new FleetResult<>(Map.of(), Map.of())
        : Fleet.of(hosts).eachWithin(limit).observe(action, read);
  }

  RemoteHost host() {
    return host;
  }

  /**
   * {@return the transport's name for the host, if {@link #set} has shown that it carries proofs}
   */
  Optional<String> transport() {
    return Optional.ofNullable(transport);
  }

  /** {@return what the lock says, empty if there is none} */
  String seen() {
    return host.read(FILE)
        .map(bytes -> bytes.length == 0 ? EMPTY_FILE : new String(bytes, UTF_8))
        .orElse("");
  }

  /** {@return the host's record that this run was abandoned or taken over} */
  Optional<String> abandonmentOf(RunId run) {
    return host.read(LockEntry.abandonmentFile(run.value())).map(bytes -> new String(bytes, UTF_8));
  }

  /**
   * Sets the lock if it says what is expected, or what is wanted already.
   *
   * @param wanted what it shall say, empty to remove it
   * @return empty if it says so now, else what it says instead; empty text if there is none
   */
  Optional<String> set(String expected, String wanted) {
    return set(expected, wanted, Set.of());
  }

  /** Likewise, and first records on the host that these runs are abandoned. */
  Optional<String> set(String expected, String wanted, Set<String> abandoned) {
    List<String> arguments = new ArrayList<>(List.of(expected, wanted, FILE));
    abandoned.forEach(run -> arguments.add(LockEntry.abandonmentFile(run)));
    try {
      return setOnce(arguments);
    } catch (RecoveryException e) {
      if (e.code() != Code.CONNECTION_LOST) {
        throw e;
      }
      // A lock that stays unnoticed refuses the next run. The script can be repeated.
      return setOnce(arguments);
    }
  }

  private Optional<String> setOnce(List<String> arguments) {
    Command set = HostScripts.command("/bin/sh", "cluster-recovery", SCRIPT, arguments);
    CommandResult result =
        LockProof.setLock(host, set.asRoot().limit(LIMIT), name -> transport = name);
    if (result.succeeded()) {
      return Optional.empty();
    }
    if (result.exitStatus() == OTHER) {
      return Optional.of(result.out());
    }
    Optional<Refusal> disk = HostWrites.refusalFor(labelOf(host), result.err());
    if (disk.isPresent()) {
      throw new RefusedException(disk.get(), null);
    }
    Code code = result.exitStatus() == NO_PROGRAM ? Code.TOOL_MISSING : Code.COMMAND_FAILED;
    throw new StepFailedException(
        code,
        "The lock on %s could not be set: %s.".formatted(labelOf(host), result.summary()),
        List.of(),
        "nothing",
        "Correct the problem on that host, then run the step again.",
        null);
  }
}
