package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files, addresses and settings that a component's errors name, and what the host knows about
 * them. Pure functions. The patterns are those of Go's {@code fs.PathError}, {@code net.OpError}
 * and {@code net.DNSError}.
 */
record ErrorSubjects(String errors, Installation installed, ProgramSettings settings) {
  private static final int MOST = 2;
  private static final int TELLING_VALUE = 6;
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");
  private static final Pattern FILE =
      Pattern.compile(
          "(?<![\\w/:.])(/[\\w.@+/-]+)'?: (?i:(permission denied|operation not permitted|no such file|read-only file|no space left|not a directory|is a directory|input/output error))");
  private static final String PLACE = " tcp[46]? \\[?([\\w.:-]*?)]?:(\\d{1,5}): ";
  private static final Pattern LISTEN = Pattern.compile("listen" + PLACE);
  private static final Pattern DIAL = Pattern.compile("dial" + PLACE);
  private static final Pattern NAME = Pattern.compile("lookup (\\w[\\w.-]*)(?: on |: )");
  private static final Pattern SETTING =
      Pattern.compile("(?<![\\w-])(?:--?[a-z][\\w-]+|ETCD_\\w+)");

  static ErrorSubjects in(List<String> evidence, Installation installed, ProgramSettings settings) {
    return new ErrorSubjects(
        evidence.stream()
            .flatMap(line -> QUOTED.matcher(line).results())
            .map(found -> found.group(1))
            .collect(Collectors.joining("\n")),
        installed,
        settings);
  }

  /** {@return the paths and names whose state {@link #describe} needs} */
  List<String> asked() {
    return Stream.of(
            find(FILE).flatMap(file -> onHost(file.group(1)).stream()),
            find(LISTEN).map(ErrorSubjects::hostOf),
            find(NAME).map(name -> name.group(1)))
        .flatMap(all -> all)
        .distinct()
        .toList();
  }

  /** A failed connection in a log is only a suspicion. It counts if the ladder fails now too. */
  List<Mismatch> describe(
      MentionedPaths there, Function<URI, Optional<AddressLadder.Fault>> ladder) {
    return Stream.of(
            find(FILE)
                .map(file -> file(file.group(1), file.group(2).toLowerCase(Locale.ROOT), there)),
            find(LISTEN).map(address -> listening(address, there)),
            find(DIAL).flatMap(address -> connecting(address, ladder).stream()),
            find(NAME).flatMap(name -> resolving(name.group(1), there).stream()),
            find(SETTING).flatMap(word -> settings.find(word.group()).stream()).map(this::setting),
            settings.all().stream().filter(this::isQuoted).map(this::setting))
        .flatMap(all -> all)
        .distinct()
        .limit(MOST)
        .toList();
  }

  private Stream<MatchResult> find(Pattern pattern) {
    return pattern.matcher(errors).results().limit(MOST);
  }

  private Optional<String> onHost(String path) {
    return installed.pod().map(pod -> pod.manifest().fileOnHost(path)).orElse(Optional.of(path));
  }

  private Mismatch file(String named, String error, MentionedPaths there) {
    String origin =
        origin(value -> value.startsWith("/") && (named + "/").startsWith(value + "/"), named);
    if (onHost(named).isEmpty()) {
      return new Mismatch(
          "%sNo volume of the host brings %s into the pod.".formatted(origin, named),
          "Mount it in the pod, or correct the path.");
    }
    String path = onHost(named).get();
    String user = installed.user().isEmpty() ? "root" : installed.user();
    String state =
        origin
            + (there.exists(path) ? "" : path + " does not exist. ")
            + there.rights(path).map(text -> text + ". ").orElse("");
    String runs = "%s%s runs as %s.".formatted(state, installed.name(), user);
    return switch (error) {
      case "no space left" ->
          new Mismatch(
              (state + there.room(path).orElse("")).strip(), "Make room for %s.".formatted(path));
      case "read-only file", "input/output error" ->
          new Mismatch(
              runs,
              "Make %s usable: look at its mount, at 'dmesg', and at read-only paths of the unit or pod."
                  .formatted(path));
      case "permission denied", "operation not permitted" ->
          new Mismatch(
              runs,
              "Give %s access to %s. If the modes allow it already, a sandbox or SELinux forbids it."
                  .formatted(user, path));
      default ->
          new Mismatch(
              runs,
              there.exists(path)
                  ? "Make sure that %s sees the right file at %s."
                      .formatted(installed.name(), named)
                  : "Create %s, or correct the path.".formatted(path));
    };
  }

  private static String hostOf(MatchResult address) {
    return address.group(1).isEmpty() ? "0.0.0.0" : address.group(1);
  }

  private Optional<Mismatch> connecting(
      MatchResult found, Function<URI, Optional<AddressLadder.Fault>> ladder) {
    return AddressRules.url("https://" + placeOf(found))
        .findFirst()
        .flatMap(ladder)
        .map(fault -> Mismatch.of(originOf(found), fault));
  }

  private Mismatch listening(MatchResult found, MentionedPaths there) {
    String host = hostOf(found);
    int port = Integer.parseInt(found.group(2));
    if (!there.isOwn(host)) {
      return new Mismatch(
          "%s%s is not among this host's addresses (%s)."
              .formatted(originOf(found), host, String.join(", ", there.ownAddresses())),
          "Correct the setting, or give the host that address.");
    }
    return new Mismatch(
        originOf(found)
            + there.listeners().stream()
                .filter(one -> one.port() == port)
                .findFirst()
                .map(one ->
                    "%s (process %s) listens on %s.".formatted(one.program(), one.pid(), one))
                .orElse("The SDK sees no program that listens on port %s.".formatted(port)),
        "Free port %s for %s, or give it another one.".formatted(port, installed.name()));
  }

  private static String placeOf(MatchResult address) {
    return IpAddresses.bracketed(hostOf(address)) + ":" + address.group(2);
  }

  private String originOf(MatchResult address) {
    String place = placeOf(address);
    return origin(value -> value.endsWith(place) || value.equals(address.group(2)), place);
  }

  /** The error names no port, so only the first question can be asked. */
  private Optional<Mismatch> resolving(String name, MentionedPaths there) {
    return AddressRules.url("https://" + name)
        .findFirst()
        .filter(_ -> there.resolve(name).isEmpty())
        .flatMap(url ->
            new AddressLadder(
                    url,
                    AddressTrial.CLIENT,
                    PeerPort.UNRESOLVED,
                    new AddressLadder.Owner.Nobody(),
                    List.of())
                .climb())
        .map(fault -> Mismatch.of(origin(value -> value.contains("//" + name), name), fault));
  }

  /** Several settings can have the same short value, such as "true". */
  private boolean isQuoted(ProgramSetting setting) {
    return setting.values().stream()
        .anyMatch(value -> value.length() >= TELLING_VALUE && errors.contains("'" + value + "'"));
  }

  private Mismatch setting(ProgramSetting setting) {
    return new Mismatch(
        "Its settings have %s.".formatted(setting), "Correct or remove %s.".formatted(setting));
  }

  /**
   * {@return a sentence about the setting with such a value, and a blank; empty if there is none}
   */
  private String origin(Predicate<String> value, String thing) {
    return settings.all().stream()
        .filter(one -> one.values().stream().anyMatch(value))
        .min(
            Comparator.comparing(one ->
                one.is("advertise-client-urls", "initial-advertise-peer-urls", "initial-cluster")))
        .map(one -> "%s leads to %s. ".formatted(one, thing))
        .orElse("");
  }
}
