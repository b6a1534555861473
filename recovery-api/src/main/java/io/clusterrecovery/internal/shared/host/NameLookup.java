package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Asks a host's own resolver, by which members and kubelets find each other. */
public final class NameLookup {
  /** The beginning of a script: defines the functions {@code lookup} and {@code addresses_of}. */
  public static final String FUNCTIONS = HostScripts.text(NameLookup.class, "name-lookup.sh");

  private static final String SCRIPT =
      FUNCTIONS + HostScripts.load(NameLookup.class, "ask-resolver.sh");
  private static final String UNANSWERED = "the resolver has not answered for ";
  private static final int NOT_FOUND = 2;

  private NameLookup() {}

  /**
   * {@return the addresses of a name, the preferred one first; an address gives itself} glibc also
   * says "not found" if its name servers refuse the question.
   */
  public static Reading<List<String>> findAddresses(RemoteHost host, String name, Duration limit) {
    return IpAddresses.parseHost(name).isPresent()
        ? new Reading.Known<>(List.of(name))
        : ask(host, "ahosts", name, limit)
            .map(out -> out.lines().map(line -> line.split("\\s+", 2)[0]).distinct().toList());
  }

  /** {@return the same, for a caller that goes on without them} A failure becomes a note. */
  public static List<String> findOrNote(RemoteHost host, String name, Duration limit) {
    return findAddresses(host, name, limit).orNote(question(name)).orElse(List.of());
  }

  /** {@return the names of an address} */
  public static Reading<List<String>> findNames(RemoteHost host, String address, Duration limit) {
    return ask(host, "hosts", address, limit)
        .map(out ->
            out.lines()
                .limit(1)
                .flatMap(line -> Stream.of(line.split("\\s+", -1)))
                .skip(1)
                .toList());
  }

  private static Reading<String> ask(RemoteHost host, String database, String key, Duration limit) {
    return HostCommands.read(
        host,
        "the lookup of " + key,
        HostScripts.sh(SCRIPT, database, key, "" + limit.toSeconds())
            .limit(limit.plus(QuickObservation.LIMIT)),
        NOT_FOUND);
  }

  /** Notes each lookup that has failed inside a script. */
  static void noteFailures(RemoteHost host, CommandResult result) {
    result
        .err()
        .lines()
        .filter(line -> line.startsWith(UNANSWERED))
        .forEach(line ->
            UnreadNotes.add(
                question(line.substring(UNANSWERED.length())),
                "The resolver of %s has not answered.".formatted(labelOf(host))));
  }

  private static String question(String name) {
    return "where " + name + " leads";
  }
}
