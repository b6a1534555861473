package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.setup.EncryptionConfig;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values of one master's running components that are compared with the other masters. No
 * private key and no key for encryption leaves the host.
 *
 * @param build differs between masters during a rolling upgrade
 * @param files the public parts of the files that could be read
 * @param newer the files that have changed since their component began
 * @param deadAddress the address that the API server advertises, if that is not the host's and does
 *     not answer
 */
public record MasterValues(
    String host,
    String build,
    Map<Component, ProgramSettings> settings,
    Map<SharedFile, String> files,
    Set<SharedFile> newer,
    Optional<String> deadAddress) {
  private static final String SCRIPT =
      HostAddresses.FUNCTION + HostScripts.load(MasterValues.class, "public-parts.sh");
  private static final Pattern PUBLIC_KEY = Pattern.compile("-----BEGIN PUBLIC KEY-----([^-]*)");
  private static final int DIGITS = 8;

  private record Asked(SharedFile file, String path) {}

  /** {@return the values; empty if the host runs no API server} Changes nothing. */
  public static Optional<MasterValues> read(String name, RemoteHost host, HostSurvey survey) {
    Installation api = survey.of(Component.API_SERVER);
    if (api.process().isEmpty()) {
      return Optional.empty();
    }
    Map<Component, ProgramSettings> settings = new EnumMap<>(Component.class);
    Stream.of(Component.values())
        .filter(Component::canBePod)
        .forEach(component ->
            survey
                .of(component)
                .process()
                .ifPresent(process ->
                    settings.put(component, readSettings(host, Invocation.of(process)))));
    List<Asked> asked =
        Stream.of(SharedFile.values())
            .flatMap(file ->
                Stream.ofNullable(settings.get(file.component))
                    .flatMap(own ->
                        valuesOf(own, file.flag).stream()
                            .map(path -> new Asked(file, own.invocation().onHost().apply(path)))))
            .toList();
    HostAnswers printed =
        new HostAnswers(
            runScript(
                    host,
                    "reading public keys",
                    SCRIPT,
                    Stream.concat(
                            Stream.of("/proc/%s/exe".formatted(api.process().get().pid())),
                            asked.stream()
                                .flatMap(one -> Stream.of(one.file().kind.name(), one.path())))
                        .toArray(String[]::new))
                .wholeOut());

    Map<SharedFile, String> files = new EnumMap<>(SharedFile.class);
    Set<SharedFile> unread = EnumSet.noneOf(SharedFile.class);
    Set<SharedFile> newer = EnumSet.noneOf(SharedFile.class);
    for (int i = 0; i < asked.size(); i++) {
      SharedFile file = asked.get(i).file();
      String part = new String(Base64.getMimeDecoder().decode(printed.text("part" + i)), UTF_8);
      files.merge(file, part + "\n", String::concat);
      if (part.isBlank()) {
        unread.add(file);
      }
      if (!survey
          .of(file.component)
          .hasStartedAfter(Instant.ofEpochSecond(printed.number("changed" + i) - 2))) {
        newer.add(file);
      }
    }
    files.keySet().removeAll(unread);
    return Optional.of(
        new MasterValues(
            name,
            buildOf(survey, printed),
            settings,
            files,
            newer,
            findDeadAddress(
                host,
                requireNonNull(settings.get(Component.API_SERVER)),
                printed.words("addresses"))));
  }

  /** Leaves out the kubeconfigs, which have keys. */
  private static ProgramSettings readSettings(RemoteHost host, Invocation program) {
    List<String> wanted =
        Stream.of("config", "config-file", "openshift-config")
            .map(flag -> program.flags().getOrDefault(flag, ""))
            .toList();
    return ProgramSettings.of(
        program,
        path ->
            wanted.contains(path)
                ? program.read(host, path).map(FileContent::text)
                : Optional.empty());
  }

  /** OpenShift's operators roll new settings out as a new revision of the same image. */
  private static String buildOf(HostSurvey survey, HostAnswers printed) {
    return printed.text("size")
        + Stream.of(Component.API_SERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER)
            .flatMap(component -> survey.of(component).pod().stream())
            .map(pod ->
                pod.manifest().image().replaceFirst(".*:", "")
                    + pod.manifest().pod().at("/metadata/labels/revision").asText())
            .distinct()
            .toList();
  }

  private static Optional<String> findDeadAddress(
      RemoteHost host, ProgramSettings api, List<String> own) {
    return api.find("advertise-address")
        .map(ProgramSetting::value)
        .filter(address ->
            IpAddresses.parse(address).filter(ip -> !ip.isAnyLocalAddress()).isPresent()
                && !own.isEmpty()
                && !HostAddresses.contain(own, address))
        .filter(address ->
            PeerPorts.askAt(
                    host,
                    List.of(
                        URI.create(
                            "https://%s:%s"
                                .formatted(
                                    IpAddresses.bracketed(address),
                                    AddressRules.port(Component.API_SERVER, api)))))
                .containsValue(PeerPort.SILENT));
  }

  private static List<String> valuesOf(ProgramSettings settings, String flag) {
    return settings.find(flag).map(ProgramSetting::values).orElse(List.of());
  }

  boolean runs(Component component) {
    return settings.containsKey(component);
  }

  /** {@return the elements of a setting; none if it is not set} */
  List<String> values(Component component, String flag) {
    return Optional.ofNullable(settings.get(component))
        .map(own -> valuesOf(own, flag))
        .orElse(List.of());
  }

  boolean names(SharedFile file) {
    return !values(file.component, file.flag).isEmpty();
  }

  /** {@return a file's setting and path, for a person} */
  String describe(SharedFile file) {
    return names(file)
        ? "%s (%s)"
            .formatted(
                file.label(), LogQuotes.clean(String.join(", ", values(file.component, file.flag))))
        : file.label();
  }

  /** {@return whether a setting names the file, and its content is not known} */
  boolean isUnread(SharedFile file) {
    return names(file)
        && (file == SharedFile.ENCRYPTION ? encryption().isEmpty() : digests(file).isEmpty());
  }

  Optional<EncryptionConfig> encryption() {
    return names(SharedFile.ENCRYPTION)
        ? EncryptionConfig.parse(files.getOrDefault(SharedFile.ENCRYPTION, "").getBytes(UTF_8))
            .filter(config -> !config.byResource().isEmpty())
        : Optional.of(EncryptionConfig.NONE);
  }

  List<X509Certificate> certificates(SharedFile file) {
    try {
      return Certificates.all(files.getOrDefault(file, "").getBytes(UTF_8));
    } catch (CertificateException unread) {
      return List.of();
    }
  }

  /**
   * {@return the digests of a file's public keys} An authority keeps its key when it gets a longer
   * life.
   */
  List<String> digests(SharedFile file) {
    Stream<String> keys =
        file.kind == SharedFile.Kind.CERTIFICATES
            ? certificates(file).stream()
                .map(one -> Base64.getEncoder().encodeToString(one.getPublicKey().getEncoded()))
            : PUBLIC_KEY
                .matcher(files.getOrDefault(file, ""))
                .results()
                .map(key -> key.group(1).replaceAll("\\s", ""));
    return keys.map(key -> Sha256.hex(key.getBytes(UTF_8), DIGITS)).distinct().toList();
  }

  @Override
  public String toString() {
    return "the values of " + host;
  }
}
