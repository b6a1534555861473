package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.Listener;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of the paths and names that settings mention, and the host's own addresses and ports.
 *
 * @param asked the arguments of {@code named-things.sh}
 */
record MentionedPaths(List<String> asked, HostAnswers printed) {
  static final String DESCRIBE_PATH = HostScripts.text(MentionedPaths.class, "describe-path.sh");
  private static final String SCRIPT =
      HostAddresses.FUNCTION
          + DESCRIBE_PATH
          + HostScripts.load(MentionedPaths.class, "named-things.sh");

  static final MentionedPaths NONE = new MentionedPaths(List.of(), new HostAnswers(""));

  /** Looks at a host. Changes nothing. */
  static MentionedPaths read(RemoteHost host, List<String> asked) {
    return new MentionedPaths(
        asked,
        new HostAnswers(
            runScript(host, "trying settings", SCRIPT, asked.toArray(String[]::new)).out()));
  }

  boolean exists(String path) {
    return !answer(path).isEmpty();
  }

  /** {@return the owner and mode of a path, and of the closed folders above it} */
  Optional<String> rights(String path) {
    return about("rights", path).stream().reduce((own, folder) -> own + "; " + folder);
  }

  /** {@return the room in a path's file system, as a sentence} */
  Optional<String> room(String path) {
    return about("room", path).stream().findFirst();
  }

  boolean isEmptyFile(String path) {
    return answer(path).endsWith("regular empty file");
  }

  boolean isFolder(String path) {
    return answer(path).endsWith("directory");
  }

  boolean hasChangedAfter(String path, Instant time) {
    return exists(path) && Long.parseLong(words(answer(path)).get(1)) > time.getEpochSecond() + 1;
  }

  /** {@return the addresses of a name, or an address itself} */
  List<String> resolve(String host) {
    return IpAddresses.parseHost(host).isPresent() ? List.of(host) : words(answer(host));
  }

  String hostName() {
    return printed.text("hostname");
  }

  List<String> ownAddresses() {
    return words(printed.text("addresses"));
  }

  boolean isOwn(String host) {
    return resolve(host).stream()
        .anyMatch(address ->
            HostAddresses.contain(ownAddresses(), address)
                || IpAddresses.parseHost(address)
                    .filter(ip -> ip.isLoopbackAddress() || ip.isAnyLocalAddress())
                    .isPresent());
  }

  /** {@return the listeners; none on a host without {@code ss}} */
  List<Listener> listeners() {
    return printed.all("listener").stream().flatMap(line -> Listener.parse(line).stream()).toList();
  }

  /** {@return the process of this host that a connection to a URL would reach} */
  Optional<Listener> listenerAt(URI url) {
    return listenerAt(Urls.host(url), Urls.port(url));
  }

  Optional<Listener> listenerAt(String host, int port) {
    return listeners().stream()
        .filter(one -> one.port() == port && isOwn(host))
        .filter(
            one -> one.isOnAllAddresses() || HostAddresses.contain(resolve(host), one.address()))
        .findFirst();
  }

  List<String> runtimeSockets() {
    return printed.all("socket");
  }

  /** {@return the script's further answers of one kind about a path} */
  List<String> about(String kind, String path) {
    return printed.all(kind + asked.indexOf(path));
  }

  private String answer(String thing) {
    return printed.text("" + asked.indexOf(thing));
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" +", -1));
  }
}
