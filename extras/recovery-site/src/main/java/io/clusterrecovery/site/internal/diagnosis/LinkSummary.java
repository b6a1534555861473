package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.site.Diagnosis;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The links of all hosts, as a first line and as a table. Pure functions. */
public record LinkSummary(List<Link> links) {
  /** The control plane does no work without one of each. */
  private static final List<Part> VITAL =
      List.of(Part.ETCD, Part.API_SERVER, Part.ENDPOINT, Part.CONTROLLER_MANAGER, Part.SCHEDULER);

  public boolean isProven() {
    return links.stream().allMatch(Link::isProven);
  }

  /** {@return the work that nobody was asked for, as {@link Diagnosis#unproven} has it} */
  public List<String> unproven() {
    if (!hasKubernetes()) {
      return List.of();
    }
    return Stream.concat(
            Stream.of("new workloads start (the SDK creates none)"),
            Stream.of(Part.CONTROLLER_MANAGER, Part.SCHEDULER)
                .filter(part -> of(part).isEmpty())
                .map(part ->
                    "the %s does its work (the SDK has found none)"
                        .formatted(DiagnosisText.words(part))))
        .toList();
  }

  public boolean hasKubernetes() {
    return !of(Part.API_SERVER).isEmpty();
  }

  /**
   * {@return the state of the control plane, with its first cause, or else its most basic link
   * without proof}
   *
   * @param healthy whether the whole diagnosis has found nothing
   * @param causes all that it has found
   * @param first the cause of the first advice
   */
  public String headline(
      boolean healthy, Situation etcd, List<Cause> causes, Optional<Cause> first) {
    if (healthy) {
      return "The control plane is healthy.";
    }
    if (etcd == Situation.TWO_CLUSTERS || etcd == Situation.MEMBERS_DISAGREE) {
      return etcd == Situation.TWO_CLUSTERS
          ? "The control plane is split: its masters do not share one etcd."
          : "The control plane is unsafe: the members of etcd may not have the same data.";
    }
    if (etcd == Situation.EMPTY_CLUSTER) {
      return "The control plane seems to lack its data: an etcd has started empty.";
    }
    Optional<String> cause = first.flatMap(one -> CauseClauses.of(one, isFaultOfEtcd(etcd)));
    Optional<Link> broken = first(State::isBroken);
    if (isFaultOfEtcd(etcd)) {
      return "The control plane is down: %s."
          .formatted(
              cause
                  .or(() ->
                      broken
                          .filter(link ->
                              !isAboveEtcd(link)
                                  && (link.part() != Part.ETCD || link.state() != State.NOT_READY))
                          .map(LinkSummary::clause))
                  .orElse("etcd has no quorum"));
    }

    if (broken.isPresent()) {
      return "The control plane is %s: %s."
          .formatted(isDown() ? "down" : "degraded", cause.orElseGet(() -> clause(broken.get())));
    }
    if (cause.isPresent()) {
      return "The control plane is not healthy: %s.".formatted(cause.get());
    }
    return causes.stream().noneMatch(LinkSummary::isOwnFault)
        ? first(State.UNKNOWN::equals)
            .or(() -> first(State.STARTING::equals))
            .map(link -> "The control plane is not proven healthy: %s.".formatted(clause(link)))
            .orElse("The control plane runs, but is not healthy.")
        : "The control plane runs, but is not healthy.";
  }

  /**
   * {@return whether a cause is a fault that was seen, and not just the reason of a link's state}
   */
  public static boolean isOwnFault(Cause cause) {
    return !Set.of(Cause.Kind.BROKEN_LINK, Cause.Kind.NO_ACCESS, Cause.Kind.STARTING)
        .contains(cause.kind());
  }

  /** {@return whether etcd as a whole explains each failure of the parts that use it} */
  public static boolean isFaultOfEtcd(Situation etcd) {
    return !Set.of(Situation.HEALTHY, Situation.MINORITY_BROKEN, Situation.UNKNOWN).contains(etcd);
  }

  static boolean isAboveEtcd(Link link) {
    return link.part().compareTo(Part.ETCD) > 0;
  }

  /** {@return the parts above etcd that have no proof on some host} */
  List<String> unprovenAboveEtcd(Predicate<Link> which) {
    return links.stream()
        .filter(link -> isAboveEtcd(link) && !link.isProven() && which.test(link))
        .map(Link::part)
        .distinct()
        .sorted()
        .map(LinkSummary::title)
        .toList();
  }

  /** A host that the SDK has not seen may serve, and a part that is starting is about to. */
  private boolean isDown() {
    boolean allSeen = of(Part.HOST).stream().allMatch(Link::isProven);
    // An API server is ready only with etcd, although etcd may reject the SDK.
    boolean apiReady = of(Part.API_SERVER).stream().anyMatch(Link::isProven);
    return allSeen
        && VITAL.stream()
            .filter(part -> part != Part.ETCD || !apiReady)
            .map(this::of)
            .anyMatch(same ->
                !same.isEmpty()
                    && same.stream()
                        .noneMatch(
                            link -> !link.state().isBroken() && link.state() != State.WAITING));
  }

  private Optional<Link> first(Predicate<State> wanted) {
    return links.stream()
        .filter(link -> wanted.test(link.state()))
        .min(Comparator.comparing(Link::part));
  }

  private static String clause(Link link) {
    String subject =
        switch (link.part()) {
              case HOST -> "the host ";
              case ETCD -> "etcd on ";
              case API_SERVER -> "the API server on ";
              case ENDPOINT -> "the API's endpoint for ";
              case NODE -> "the Node of ";
              default -> "the " + DiagnosisText.words(link.part()) + " on ";
            }
            + link.host();
    return switch (link.state()) {
      case UNDEFINED -> subject + " is missing or invalid";
      case NOT_STARTED -> subject + " does not run";
      case STALLED -> subject + " has a stale cache";
      case CRASHING -> subject + " crashes";
      case UNKNOWN -> "the SDK cannot ask " + subject;
      default -> subject + " is " + DiagnosisText.words(link.state());
    };
  }

  /** {@return a row for each part, and a column for each of these hosts} */
  List<List<String>> table(List<String> hosts) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(Stream.concat(Stream.of("part"), hosts.stream()).toList());
    for (Part part : Part.values()) {
      if (part != Part.HOST && !of(part).isEmpty()) {

        rows.add(
            Stream.concat(Stream.of(title(part)), hosts.stream().map(host -> cell(part, host)))
                .toList());
      }
    }
    return rows;
  }

  /** {@return why those links of a host are unknown that do not say so themselves} */
  public Optional<String> whyUnknown(String host) {
    List<Link> own = links.stream().filter(link -> link.host().equals(host)).toList();
    // The member's own lines explain an unknown host or etcd.
    List<Part> silent =
        own.stream()
            .filter(link -> link.state() == State.UNKNOWN && link.evidence().isEmpty())
            .map(Link::part)
            .filter(part -> part != Part.HOST && part != Part.ETCD)
            .toList();
    return silent.stream()
        .min(Comparator.naturalOrder())
        .map(lowest ->
            "Unknown, because %s: %s."
                .formatted(
                    own.stream()
                        .filter(link -> !link.isProven() && link.part().compareTo(lowest) < 0)
                        .min(Comparator.comparing(Link::part))
                        .map(LinkSummary::clause)
                        .orElse("the API has shown no lease or Node"),
                    silent.stream().map(LinkSummary::title).collect(Collectors.joining(", "))));
  }

  private static String title(Part part) {
    return part == Part.API_SERVER ? "API server" : DiagnosisText.words(part);
  }

  List<String> seenHosts() {
    return links.stream()
        .filter(link -> link.part() != Part.HOST)
        .map(Link::host)
        .distinct()
        .toList();
  }

  private String cell(Part part, String host) {
    return of(part).stream()
        .filter(link -> link.host().equals(host))
        .findFirst()
        .map(link -> link.isProven() ? "ok" : DiagnosisText.words(link.state()))
        .orElse("-");
  }

  private List<Link> of(Part part) {
    return links.stream().filter(link -> link.part() == part).toList();
  }
}
