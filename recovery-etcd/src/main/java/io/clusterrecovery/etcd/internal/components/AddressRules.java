package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.Listener;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the addresses and ports in a component's settings with the host. Pure functions.
 *
 * @param ports whether connections from the host have succeeded
 */
record AddressRules(MentionedPaths there, Map<URI, PeerPort> ports) {
  private static final String[] LISTENING = {
    "listen-client-urls",
    "listen-peer-urls",
    "listen-metrics-urls",
    "bind-address",
    "address",
    "node-ip"
  };

  /** {@return the URLs of a setting that have a host, without path or credentials} */
  static List<URI> urls(ProgramSetting setting) {
    return setting.values().stream().flatMap(AddressRules::url).toList();
  }

  static Stream<URI> url(String text) {
    try {
      URI url = new URI(text);
      int port = Urls.port(url) >= 0 ? Urls.port(url) : "http".equals(url.getScheme()) ? 80 : 443;
      return MasterIdentity.hostOf(url).isEmpty() || !text.startsWith("http")
          ? Stream.empty()
          : Stream.of(
              new URI(
                  "%s://%s:%s"
                      .formatted(
                          url.getScheme(),
                          IpAddresses.bracketed(MasterIdentity.hostOf(url)),
                          port)));
    } catch (URISyntaxException e) {
      return Stream.empty();
    }
  }

  /** {@return a URL for each port that a component's process listens on} */
  static List<URI> listenedBy(Installation installed, MentionedPaths there) {
    return listeners(installed, there).stream()
        .flatMap(one ->
            (one.isOnAllAddresses() ? Stream.of("127.0.0.1") : Stream.of(one.address()))
                .flatMap(address ->
                    url("https://%s:%s".formatted(IpAddresses.bracketed(address), one.port()))))
        .toList();
  }

  private static List<Listener> listeners(Installation installed, MentionedPaths there) {
    return there.listeners().stream()
        .filter(
            one -> installed.process().filter(process -> process.pid() == one.pid()).isPresent())
        .toList();
  }

  /** {@return the faults of the addresses that a component listens on} */
  List<Mismatch> checkOwn(Installation installed, ProgramSettings settings) {
    Stream<Mismatch> foreign =
        settings.all().stream()
            .filter(setting -> setting.is(LISTENING))
            .flatMap(setting ->
                Stream.concat(setting.values().stream(), urls(setting).stream().map(Urls::host))
                    .filter(address ->
                        IpAddresses.parseHost(address).isPresent()
                            && !there.isOwn(address)
                            && !there.ownAddresses().isEmpty())
                    .map(address -> foreign(setting, address)));
    return Stream.of(foreign, taken(installed, settings).stream(), probes(installed))
        .flatMap(found -> found)
        .toList();
  }

  private Mismatch foreign(ProgramSetting setting, String address) {
    return new Mismatch(
        "%s has the address %s. The host has only %s."
            .formatted(setting, address, String.join(", ", there.ownAddresses())),
        "If only the setting has changed, put the host's address back into it. If the host's address has changed, give it %s again: certificates and etcd's member list have the old address too."
            .formatted(address));
  }

  private Optional<Mismatch> taken(Installation installed, ProgramSettings settings) {
    int port = port(installed.component(), settings);
    return there.listeners().stream()
        .filter(one ->
            !installed.runs()
                && one.port() == port
                && one.isOnAllAddresses()
                && !installed.name().startsWith(one.program()))
        .findFirst()
        .map(one ->
            new Mismatch(
                "%s (process %s) listens on its port %s.".formatted(one.program(), one.pid(), port),
                "Stop that program, or give it another port.",
                Verdict.Lack.PORT));
  }

  static int port(Component component, ProgramSettings settings) {
    return settings
        .find("secure-port")
        .map(ProgramSetting::value)
        .filter(value -> value.matches("\\d{1,5}"))
        .map(Integer::parseInt)
        .or(() ->
            settings
                .find("listen-client-urls")
                .flatMap(setting -> urls(setting).stream().findFirst())
                .map(Urls::port))
        .orElse(component.port);
  }

  /** The kubelet kills a container whose startup or liveness probe fails. */
  private Stream<Mismatch> probes(Installation installed) {
    List<Listener> own = listeners(installed, there);
    return own.isEmpty()
        ? Stream.empty()
        : installed.pod().stream()
            .flatMap(pod -> pod.manifest().probedPorts().stream())
            .filter(port ->
                there.listeners().stream().noneMatch(one -> one.port() == port)
                    && installed.component() != Component.ETCD)
            .map(port ->
                new Mismatch(
                    "The pod's probes ask port %s, and it listens on %s."
                        .formatted(port, joined(own)),
                    "Give the program and its probes the same port."));
  }

  boolean isOpen(URI url) {
    return ports.get(url) == PeerPort.OPEN;
  }

  PeerPort answerAt(URI url) {
    return ports.getOrDefault(url, PeerPort.NOT_ASKED);
  }

  /**
   * {@return where a component listens on this host, as a sentence behind a blank; empty if it does
   * not}
   */
  String tellListeners(Installation server, Optional<ProgramSettings> serverSettings) {
    List<Listener> own = listeners(server, there);
    String set =
        serverSettings.stream()
            .flatMap(all -> all.all().stream())
            .filter(one -> one.is("secure-port", "bind-address", "listen-client-urls"))
            .map(one -> LogQuotes.clean(one.name() + "=" + one.value()))
            .collect(Collectors.joining(" "));
    return own.isEmpty()
        ? ""
        : " On this host, %s listens on %s%s."
            .formatted(server.name(), joined(own), set.isEmpty() ? "" : " (" + set + ")");
  }

  private static String joined(List<Listener> listeners) {
    return listeners.stream().map(Listener::toString).sorted().collect(Collectors.joining(", "));
  }
}
