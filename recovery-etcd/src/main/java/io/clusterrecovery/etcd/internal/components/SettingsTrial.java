package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.PeerConnection;
import io.clusterrecovery.etcd.internal.host.HostPath;
import io.clusterrecovery.etcd.internal.memberdata.UsualData;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tries the settings of a failing component against its host: first its files, then its addresses
 * and keys, then its connections. Each stage needs the earlier ones. Changes nothing.
 *
 * <p>It names up to three of these faults:
 *
 * <ul>
 *   <li>a file or socket that is absent or empty, or that no volume brings into the pod;
 *   <li>an address that the host does not have, and a port that is blocked or taken;
 *   <li>an API server that rejects its pod's probes because of {@code --anonymous-auth=false}, also
 *       while it serves;
 *   <li>a kubelet without {@code staticPodPath}, and an etcd without {@code data-dir} beside data
 *       in {@code /var/lib/etcd};
 *   <li>a certificate that does not belong to its key, and a kubelet whose certificate is for
 *       another Node than its name;
 *   <li>a server that it cannot reach or use.
 * </ul>
 */
final class SettingsTrial {
  private static final int MOST_NAMED = 3;

  private final String name;
  private final AddressTrial network;
  private final Map<URI, Optional<AddressLadder.Fault>> climbed = new HashMap<>();
  private final RemoteHost host;
  private final HostSurvey survey;
  private final Map<Component, Optional<ProgramSettings>> settings = new EnumMap<>(Component.class);

  /**
   * The result for one component.
   *
   * @param newerFiles its files that have changed since its process began
   */
  record Result(List<Mismatch> mismatches, List<String> newerFiles) {
    static final Result NONE = new Result(List.of(), List.of());
  }

  SettingsTrial(RemoteHost host, HostSurvey survey) {
    this(labelOf(host), host, survey, AddressTrial.alone(labelOf(host), host));
  }

  SettingsTrial(String name, RemoteHost host, HostSurvey survey, AddressTrial network) {
    this.name = name;
    this.network = network;
    this.host = host;
    this.survey = survey;
  }

  Optional<ProgramSettings> settingsOf(Component component) {
    return settings.computeIfAbsent(
        component,
        any ->
            survey
                .of(component)
                .definition()
                .start()
                .map(start -> ProgramSettings.read(host, start)));
  }

  /**
   * Tries one component.
   *
   * @param serverWorks whether the server that it is a client of is proven to work
   */
  Result tryOut(Component component, boolean serverWorks) {
    Installation installed = survey.of(component);
    Optional<ProgramSettings> own = settingsOf(component);
    if (own.isEmpty()) {
      return Result.NONE;
    }
    FileRules files = new FileRules(installed, own.get());
    List<ClientSettings> outgoing = serverWorks ? client(component).toList() : List.of();
    List<ClientSettings> incoming =
        Stream.of(Component.values())
            .filter(other -> installed.runs() && other.server().equals(Optional.of(component)))
            .flatMap(this::client)
            .toList();
    Stream<String> names =
        Stream.concat(outgoing.stream(), incoming.stream())
            .flatMap(client -> client.urls().stream())
            .map(Urls::host);
    MentionedPaths there =
        MentionedPaths.read(host, Stream.concat(files.paths(), names).distinct().toList());
    List<Mismatch> found = files.check(there);
    if (found.isEmpty()) {
      found = findUnset(component);
    }
    if (found.isEmpty() && component == Component.KUBELET) {
      found =
          outgoing.stream()
              .flatMap(client ->
                  new CertificateTrial(host, survey.now())
                      .tryNodeName(client, own.get(), there.hostName()).stream())
              .toList();
    }
    if (found.isEmpty()) {
      found = tryNetwork(installed, own.get(), there, outgoing, incoming);
    }
    return new Result(found.stream().distinct().limit(MOST_NAMED).toList(), files.newer(there));
  }

  /** {@return the absent settings without which a component runs well, and does the wrong work} */
  List<Mismatch> findUnset(Component component) {
    Optional<Mismatch> found =
        switch (component) {
          case KUBELET -> unreadManifest();
          case ETCD -> unusedData();
          case API_SERVER -> rejectedProbe();
          default -> Optional.empty();
        };
    return found.stream().toList();
  }

  /** {@return what settings and host say about the things that the quoted errors name} */
  List<Mismatch> findClues(Component component, List<String> evidence) {
    return settingsOf(component)
        .map(own -> ErrorSubjects.in(evidence, survey.of(component), own))
        .map(named ->
            named.describe(
                named.asked().isEmpty()
                    ? MentionedPaths.NONE
                    : MentionedPaths.read(host, named.asked()),
                this::climb))
        .orElse(List.of());
  }

  /** Such a server answers the SDK between the kubelet's kills. */
  private Optional<Mismatch> rejectedProbe() {
    return survey
        .of(Component.API_SERVER)
        .pod()
        .map(Definition.Pod::manifest)
        .filter(pod -> pod.flag("--anonymous-auth").filter("false"::equals).isPresent())
        .stream()
        .flatMap(pod -> pod.anonymousProbes().stream())
        .filter(url -> url.matches("https://[\\w.:\\[\\]-]+(/\\w+)+"))
        .limit(1)
        .filter(url -> PeerConnection.open(host, URI.create(url), _ -> true).status() == 401)
        .findFirst()
        .map(url ->
            new Mismatch(
                "It has --anonymous-auth=false, and answers its pod's probe of %s with 401. So the kubelet kills it again and again."
                    .formatted(url),
                "Remove --anonymous-auth=false, or give the pod probes that need no login."));
  }

  private Optional<Mismatch> unreadManifest() {
    Optional<Definition.Pod> stopped =
        Stream.of(Component.values())
            .map(survey::of)
            .filter(one -> !one.runs())
            .flatMap(one -> one.pod().stream())
            .findFirst();
    return stopped.isPresent()
            && lacking(Component.KUBELET, "staticPodPath", "pod-manifest-path", "config-dir")
                .isPresent()
        ? stopped.map(pod ->
            new Mismatch(
                "Its settings have no staticPodPath, so it does not read %s."
                    .formatted(pod.place()),
                "Set staticPodPath in the kubelet's configuration."))
        : Optional.empty();
  }

  /** Without the setting, etcd founds an empty cluster in NAME.etcd (server/etcdmain/etcd.go). */
  private Optional<Mismatch> unusedData() {
    return lacking(Component.ETCD, "data-dir")
        .map(own ->
            own.invocation()
                .onHost()
                .apply(own.find("name").map(ProgramSetting::value).orElse("default") + ".etcd"))
        .filter(used -> !used.startsWith("~"))
        .flatMap(used ->
            UsualData.findFolder(host)
                .filter(folder -> !HostPath.isSame(folder, used))
                .map(folder ->
                    new Mismatch(
                        "Its settings have no data-dir, so it uses %s. %s has other data of etcd."
                            .formatted(used, folder),
                        "Set data-dir to the folder with the cluster's data.")));
  }

  /**
   * {@return the settings, if they are known to have none of these flags} A wrapper may add any.
   */
  private Optional<ProgramSettings> lacking(Component component, String... flags) {
    return settingsOf(component)
        .filter(own -> own.invocation().script().isEmpty() && own.invocation().failure().isEmpty())
        .filter(own ->
            own.invocation().command().stream()
                .limit(1)
                .anyMatch(program -> program.endsWith(component.program())))
        .filter(own ->
            own.find("config", "config-file")
                .filter(file -> own.in(file.value()).all().isEmpty())
                .isEmpty())
        .filter(own -> own.find(flags).isEmpty());
  }

  private List<Mismatch> tryNetwork(
      Installation installed,
      ProgramSettings own,
      MentionedPaths there,
      List<ClientSettings> outgoing,
      List<ClientSettings> incoming) {
    List<URI> listened = AddressRules.listenedBy(installed, there);
    // A server that is just starting listens nowhere yet, and that is not its clients' fault.
    Predicate<URI> local = url -> !listened.isEmpty() && there.isOwn(Urls.host(url));
    List<URI> urls =
        Stream.of(listened.stream(), urls(outgoing), urls(incoming).filter(local))
            .flatMap(all -> all)
            .distinct()
            .toList();
    AddressRules addresses = new AddressRules(there, PeerPorts.askAt(host, urls));
    List<Mismatch> found = new ArrayList<>(addresses.checkOwn(installed, own));
    listened.stream()
        .filter(url -> !addresses.isOpen(url))
        .limit(1)
        .flatMap(url -> climb(url, addresses).stream())
        .filter(fault -> fault.rung() == AddressLadder.Rung.OWN_HOST)
        .forEach(fault -> found.add(Mismatch.of("", fault)));
    found.addAll(new CertificateTrial(host, survey.now()).tryPairs(own));
    if (!found.isEmpty()) {
      return List.copyOf(found);
    }
    Component component = installed.component();
    return Stream.concat(
            outgoing.stream()
                .map(client ->
                    tryServer(client, client.urls(), component.server().orElseThrow(), addresses)
                        .or(() -> tryRights(client, addresses))),
            incoming.stream()
                .filter(client -> client.urls().stream().anyMatch(local))
                .limit(1)
                .map(client ->
                    tryServer(
                        client,
                        client.urls().stream().filter(local).toList(),
                        component,
                        addresses)))
        .flatMap(Optional::stream)
        .limit(1)
        .toList();
  }

  /** One URL that works is enough for a client. */
  private Optional<Mismatch> tryServer(
      ClientSettings client, List<URI> urls, Component server, AddressRules addresses) {
    Optional<URI> open = urls.stream().filter(addresses::isOpen).findFirst();
    return open.isPresent()
        ? new CertificateTrial(host, survey.now()).tryLogin(client, open.get(), settingsOf(server))
        : urls.stream()
            .findFirst()
            .flatMap(url ->
                climb(url, addresses)
                    .map(fault -> {
                      Mismatch found =
                          Mismatch.of("%s names %s. ".formatted(client.naming(), url), fault);
                      return found.lack() == Verdict.Lack.SERVER
                              || fault.rung() == AddressLadder.Rung.NAME
                          ? found
                          : new Mismatch(
                              found.found()
                                  + addresses.tellListeners(survey.of(server), settingsOf(server)),
                              found.cure());
                    }));
  }

  /** Only a server that is ready has read its roles. */
  private Optional<Mismatch> tryRights(ClientSettings client, AddressRules addresses) {
    return client.urls().stream()
        .filter(url -> client.isOfApi() && addresses.isOpen(url))
        .findFirst()
        .flatMap(url -> new CertificateTrial(host, survey.now()).tryRights(client, url));
  }

  /** A silent port takes seconds, and a host's components share their servers. */
  private Optional<AddressLadder.Fault> climb(URI url) {
    return climbed.computeIfAbsent(url, _ -> network.climb(name, url, List.of()));
  }

  private Optional<AddressLadder.Fault> climb(URI url, AddressRules tried) {
    return climbed.computeIfAbsent(
        url, _ -> network.climb(name, url, tried.answerAt(url), List.of()));
  }

  private Stream<ClientSettings> client(Component component) {
    return component
        .server()
        .flatMap(any -> settingsOf(component))
        .flatMap(own -> ClientSettings.of(survey.of(component), own))
        .stream();
  }

  private static Stream<URI> urls(List<ClientSettings> clients) {
    return clients.stream().flatMap(client -> client.urls().stream());
  }
}
