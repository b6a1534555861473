package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One finding on the screen of a diagnosis.
 *
 * @param hosts all that have it in these words
 * @param lines the finding, then its quotes
 */
record FindingText(List<String> hosts, List<String> lines) {
  /** {@return all findings, also the words of parts that only wait for another} */
  static List<FindingText> all(EtcdDiagnosis found, LinkSummary chain) {
    return of(found, chain, link -> false, true);
  }

  /**
   * {@return the findings for the first screen, without the links that only follow from a cause}
   */
  static List<FindingText> of(EtcdDiagnosis found, LinkSummary chain, Predicate<Link> consequence) {
    Map<List<String>, List<FindingText>> alike = new LinkedHashMap<>();
    of(found, chain, consequence, false)
        .forEach(
            one -> alike.computeIfAbsent(one.withoutHost(), key -> new ArrayList<>()).add(one));
    return alike.values().stream().flatMap(FindingText::once).toList();
  }

  /** One failure that each host meets has that host's name and URL in its words. */
  private List<String> withoutHost() {
    String own = "(?<![\\w.-])%s(?![\\w-])|(?<=://)[^/\\s]+".formatted(Pattern.quote(hosts.get(0)));
    return lines.stream().map(line -> line.replaceAll(own, "HOST")).toList();
  }

  /** Two findings on one host are about different things, whatever their words. */
  private static Stream<FindingText> once(List<FindingText> alike) {
    FindingText first = alike.get(0);
    List<String> all = alike.stream().flatMap(one -> one.hosts.stream()).toList();
    if (alike.size() == 1 || Set.copyOf(all).size() < all.size()) {
      return alike.stream();
    }
    String others =
        "Likewise on %s.".formatted(String.join(", ", all.subList(first.hosts.size(), all.size())));
    return Stream.of(
        new FindingText(
            first.hosts, Stream.concat(first.lines.stream(), Stream.of(others)).toList()));
  }

  /**
   * The most basic comes first. A member or a cause may repeat the words of a link; the list has
   * them once.
   */
  private static List<FindingText> of(
      EtcdDiagnosis found, LinkSummary chain, Predicate<Link> consequence, boolean whole) {
    Map<List<String>, Set<String>> hosts = new LinkedHashMap<>();
    BiConsumer<String, List<String>> add =
        (host, lines) -> hosts.computeIfAbsent(lines, key -> new LinkedHashSet<>()).add(host);
    found.causes().stream()
        .filter(cause -> !isInLink(cause.host(), cause.evidence(), chain))
        .forEach(cause -> add.accept(cause.host(), List.of(cause.evidence())));
    List<Link> links =
        chain.links().stream()
            .filter(link -> !link.evidence().isEmpty() && !consequence.test(link))
            .sorted(
                Comparator.comparing((Link link) -> !link.state().isBroken())
                    .thenComparing(Link::part))
            .toList();
    links.stream()
        .filter(link -> !LinkSummary.isAboveEtcd(link) && (whole || !missesPeers(link, found)))
        .forEach(link -> add.accept(link.host(), link.evidence()));
    for (MemberHealth member : found.members()) {
      member.evidence().stream()
          .filter(line -> !isInLink(member.name(), line, chain))
          .filter(_ -> whole || !isCutOff(found) || member.etcd() != MemberHealth.Etcd.RUNNING)
          .forEach(line -> add.accept(member.name(), List.of(line)));
    }
    if (whole || !explainsAllAbove(found)) {
      boolean explained =
          !whole && chain.links().stream().anyMatch(link -> link.state().isBroken());
      links.stream()
          .filter(link ->
              LinkSummary.isAboveEtcd(link) && !(explained && link.state() == Link.State.STARTING))
          .forEach(link -> add.accept(link.host(), link.evidence()));
      chain
          .seenHosts()
          .forEach(host -> chain.whyUnknown(host).ifPresent(why -> add.accept(host, List.of(why))));
    }
    return hosts.entrySet().stream()
        .map(one -> new FindingText(List.copyOf(one.getValue()), one.getKey()))
        .toList();
  }

  /** {@return whether the state of etcd explains each failure of the parts that use it} */
  static boolean explainsAllAbove(EtcdDiagnosis found) {
    return LinkSummary.isFaultOfEtcd(found.situation()) || isCutOff(found);
  }

  private static boolean isCutOff(EtcdDiagnosis found) {
    return found.causes().stream().anyMatch(cause -> cause.kind() == Cause.Kind.PEER_PORT_BLOCKED)
        && found.members().stream().noneMatch(member -> member.etcd() == MemberHealth.Etcd.SERVING);
  }

  /** A member only waits for peers that it does not reach, or that are in another cluster. */
  private static boolean missesPeers(Link link, EtcdDiagnosis found) {
    return (isCutOff(found)
            || Set.of(Situation.TWO_CLUSTERS, Situation.EMPTY_CLUSTER).contains(found.situation()))
        && link.part() == Link.Part.ETCD
        && Set.of(Link.State.NOT_READY, Link.State.UNKNOWN).contains(link.state());
  }

  private static boolean isInLink(String host, String evidence, LinkSummary chain) {
    String words = evidence.replaceFirst(", \\d+ restarts$", ""); // a link does not count them
    return chain.links().stream()
        .anyMatch(
            link -> link.host().equals(host) && String.join(" ", link.evidence()).contains(words));
  }

  String text(Presenter presenter) {
    return Stream.concat(
            Stream.of(Wrapped.hanging("", first(presenter), "  ")),
            lines.stream().skip(1).map(line -> Wrapped.hanging("  ", presenter.word(line), "    ")))
        .collect(Collectors.joining("\n"));
  }

  /** {@return as much of it as fits into one line} */
  String beginning(Presenter presenter) {
    String all = text(presenter);
    return all.contains("\n")
        ? Wrapped.lines("", List.of(first(presenter).split(" ", -1)), "", Wrapped.WIDTH - 4).get(0)
            + " ..."
        : all;
  }

  private String first(Presenter presenter) {
    return presenter.word(FailedObservation.about(String.join(", ", hosts), lines.get(0)));
  }
}
