package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.setup.ApiServers;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns if the survivor's API server still lists lost members in {@code --etcd-servers}, as
 * kubespray sets it. Old members that come back after a restore from a snapshot form the old
 * cluster again, and the API server spreads its writes over both clusters.
 */
public final class EtcdServerList {
  private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(3);

  private EtcdServerList() {}

  /**
   * Adds the warning and its tasks to a plan, if there is a reason. Changes nothing.
   *
   * @param lost the members that the restore removes, with their URLs
   * @param service tells whether the listed names will be right again, so that nobody must remove
   *     them
   */
  public static void judge(
      RemoteHost survivor,
      HostInventory programs,
      List<EtcdMember> lost,
      Optional<EtcdService> service,
      Plan.Builder plan) {
    ApiServers flags = ApiServers.in(survivor, programs);
    List<URI> servers =
        Stream.of("etcd-servers", "etcd-servers-overrides")
            .flatMap(flag -> flags.values(flag).stream())
            .flatMap(EtcdServerList::urls)
            .distinct()
            .toList();
    if (servers.stream().allMatch(Urls::isLoopback)) {
      return;
    }
    Map<String, Set<String>> resolved = resolved(survivor, servers, lost);
    List<Task.Part> urls = new ArrayList<>();
    List<Task.Part> names = new ArrayList<>();
    for (URI url : servers) {
      for (EtcdMember member : lost) {
        if (leadsTo(url, member, resolved)) {
          String subject = subject(url, member, resolved);
          urls.add(new Task.Part(subject, url.toString()));
          names.add(new Task.Part(subject, MemberName.given(member)));
        }
      }
    }
    urls.sort(Comparator.comparing(Task.Part::word));
    names.sort(Comparator.comparing(Task.Part::word));
    if (!urls.isEmpty()) {
      warn(labelOf(survivor), names, plan);
      if (service.filter(EtcdService::reusesNames).isEmpty()) {
        planRemoval(urls, plan);
      }
    }
    List<String> unknown =
        servers.stream()
            .filter(url -> urls.stream().noneMatch(part -> part.word().equals(url.toString())))
            .filter(url -> lost.stream().anyMatch(member -> mayLeadTo(url, member, resolved)))
            .map(URI::toString)
            .toList();
    if (!unknown.isEmpty()) {
      FailedObservation.tell(
          labelOf(survivor),
          "DNS does not tell whether --etcd-servers lists lost members: %s. Remove those that are lost, or the API server can send writes to the old cluster."
              .formatted(String.join(", ", unknown)),
          plan);
    }
  }

  /** A name without an address may be that of any member. */
  private static boolean mayLeadTo(URI url, EtcdMember member, Map<String, Set<String>> resolved) {
    Predicate<URI> unresolved = one -> resolved.getOrDefault(Urls.host(one), Set.of()).isEmpty();
    return !Urls.isLoopback(url) && (unresolved.test(url) || urls(member).allMatch(unresolved));
  }

  /** A member's own DNS name can move to its successor. Any other name stands for its address. */
  private static String subject(URI url, EtcdMember member, Map<String, Set<String>> resolved) {
    String host = Urls.host(url);
    Set<String> addresses = resolved.getOrDefault(host, Set.of());
    boolean alias =
        addresses.size() == 1 && urls(member).map(Urls::host).noneMatch(host::equalsIgnoreCase);
    return TaskSubject.address(alias ? addresses.iterator().next() : host);
  }

  /** The list may have names where members have addresses, or the other way round. */
  private static Map<String, Set<String>> resolved(
      RemoteHost survivor, List<URI> servers, List<EtcdMember> lost) {
    List<String> hosts =
        Stream.concat(servers.stream(), lost.stream().flatMap(EtcdServerList::urls))
            .map(Urls::host)
            .distinct()
            .toList();
    return Concurrently.map(hosts, host -> Map.entry(host, addresses(survivor, host))).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static Set<String> addresses(RemoteHost survivor, String host) {
    return Set.copyOf(NameLookup.findOrNote(survivor, host, LOOKUP_LIMIT));
  }

  private static void warn(String host, List<Task.Part> names, Plan.Builder plan) {
    OpenTasks.warn(
        plan,
        Task.listing(
            names,
            ", ",
            listed ->
                "The API server on %s still lists lost members in --etcd-servers: %s. If they come back with their old data, it can send writes to the old cluster."
                    .formatted(host, listed)));
  }

  private static void planRemoval(List<Task.Part> urls, Plan.Builder plan) {
    OpenTasks.plan(
        plan,
        Task.listing(
            urls,
            ", ",
            listed ->
                "Remove %s from --etcd-servers of each API server, unless a new member has that URL. Then restart the API servers."
                    .formatted(listed)));
  }

  /** An override has the form {@code group/resource#URL;URL} (kube-apiserver's reference). */
  private static Stream<URI> urls(String list) {
    return Stream.of(list.split("[,;#]", -1)).map(String::strip).flatMap(EtcdServerList::url);
  }

  /** etcd's client also takes a host and port without a scheme. */
  private static Stream<URI> url(String text) {
    try {
      return Stream.of(new URI(text.contains("://") ? text : "https://" + text))
          .filter(url -> !Urls.host(url).isEmpty() && Urls.port(url) > 0);
    } catch (URISyntaxException e) {
      return Stream.empty();
    }
  }

  private static Stream<URI> urls(EtcdMember member) {
    return Stream.concat(member.clientUrls().stream(), member.peerUrls().stream());
  }

  /**
   * Another port is another etcd, such as one for events. A snapshot may not have the client URLs
   * of its members; then the host decides alone.
   */
  private static boolean leadsTo(URI url, EtcdMember member, Map<String, Set<String>> resolved) {
    boolean port =
        member.clientUrls().isEmpty()
            || member.clientUrls().stream().anyMatch(own -> Urls.port(own) == Urls.port(url));
    return port
        && !Urls.isLoopback(url)
        && urls(member)
            .anyMatch(own -> !Collections.disjoint(names(own, resolved), names(url, resolved)));
  }

  private static Set<String> names(URI url, Map<String, Set<String>> resolved) {
    Set<String> names = new HashSet<>(resolved.getOrDefault(Urls.host(url), Set.of()));
    names.add(Urls.host(url).toLowerCase(Locale.ROOT));
    return names;
  }
}
