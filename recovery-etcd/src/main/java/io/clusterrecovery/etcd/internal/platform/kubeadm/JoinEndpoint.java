package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cluster's endpoint, as a new host reaches it. kubeadm goes on with the server in the
 * ConfigMap {@code cluster-info} (kubeadm, {@code app/discovery/discovery.go}), and writes {@code
 * controlPlaneEndpoint} into its kubeconfigs.
 *
 * @param address that of the new host
 * @param master the master that invites the new host, if there is one
 */
record JoinEndpoint(
    RemoteHost host, String address, List<EtcdMember> members, Optional<KubeadmMaster> master) {
  private static final String CLUSTER_INFO =
      "/api/v1/namespaces/kube-public/configmaps/cluster-info";
  private static final Pattern SERVER = Pattern.compile("server: https://([\\[\\]\\w.:-]+)");
  private static final Pattern ADDRESS = Pattern.compile("([0-9.]+|\\[.*])(:\\d+)?");
  private static final String API_PORT = ":6443";

  /** A name may be a load balancer's, whose health checks take minutes. */
  private static final Duration NAME_LIMIT = Duration.ofMinutes(5);

  private static final Duration ADDRESS_LIMIT = Duration.ofMinutes(1);
  private static final Duration PACE = Duration.ofSeconds(2);

  private static final String NEXT =
      "Let this name or address lead to a master that works. Or put the address of such a master"
          + " into the ConfigMaps kube-public/cluster-info (server) and kube-system/kubeadm-config"
          + " (controlPlaneEndpoint).";

  private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(5);

  /** A load balancer without health checks sends some requests to a dead master. */
  private static final int TRIES = 3;

  static JoinEndpoint of(JoiningMember member, Optional<KubeadmMaster> master) {
    return new JoinEndpoint(member.host(), Urls.host(member.peerUrl()), member.members(), master);
  }

  /** {@return why a join that began now would not reach the cluster} */
  Optional<Refusal> check() {
    List<String> endpoints = endpoints();
    return checkDetour(endpoints)
        .or(() ->
            endpoints.stream()
                .filter(one -> IntStream.range(0, TRIES).allMatch(any -> isSilent(one)))
                .findFirst()
                .map(endpoint -> new Refusal(Code.ENDPOINT_UNREACHABLE, found(endpoint), NEXT)));
  }

  private Optional<Refusal> checkDetour(List<String> endpoints) {
    String tables = address.contains(":") ? "ip6tables" : "iptables";
    Optional<String> ownEndpoint = findOwn(endpoints);
    return ownEndpoint.isPresent()
            && !HostCommands.ask(
                    host,
                    "trying " + tables,
                    HostScripts.sh(ToolFolders.IN_PATH + "\"$1\" -w 30 -t nat -S OUTPUT", tables)
                        .asRoot())
                .succeeded()
        ? ownEndpoint.map(own ->
            new Refusal(
                Code.TOOL_MISSING,
                "The cluster's endpoint %s is %s itself. The SDK needs '%s -t nat' there to lead kubeadm to another master, and that does not run."
                    .formatted(own, labelOf(host), tables),
                "Install iptables on that host."))
        : Optional.empty();
  }

  /**
   * {@return address and port of an endpoint that leads only to the new host, which would wait for
   * itself}
   */
  Optional<String> findOwn() {
    return master.flatMap(any -> findOwn(endpoints()));
  }

  private Optional<String> findOwn(List<String> endpoints) {
    return endpoints.stream()
        .filter(this::isOwn)
        .findFirst()
        .map(own ->
            IpAddresses.bracketed(address)
                + (own.matches(".*:\\d+") ? own.replaceFirst(".*:", ":") : ":443"));
  }

  private boolean isOwn(String endpoint) {
    List<String> addresses =
        master.isEmpty()
            ? List.of()
            : NameLookup.findOrNote(host, endpoint.replaceFirst(":\\d+$", ""), LOOKUP_LIMIT);
    return !addresses.isEmpty()
        && addresses.stream().allMatch(MasterIdentity.ofHost(List.of(address))::hasAddress);
  }

  /** Warns if an endpoint does not answer now. It may answer by the time of the join. */
  void judge(Plan.Builder plan) {
    List<String> endpoints = endpoints();
    if (endpoints.isEmpty()) {
      plan.note(
          "The cluster's endpoint was not tried from %s: curl could not read the ConfigMap cluster-info there."
              .formatted(labelOf(host)));
    }
    checkDetour(endpoints).ifPresent(plan::refuse);
    findOwn(endpoints)
        .ifPresent(own ->
            plan.note(
                "The cluster's endpoint %s is %s itself. Until kubeadm ends, a firewall rule there leads it to a master that works."
                    .formatted(own, labelOf(host))));
    silent(endpoints).ifPresent(endpoint -> plan.warn(found(endpoint) + " " + NEXT));
  }

  /** Waits until each endpoint answers. Reads them anew each time: somebody may correct them. */
  void await(RunContext run) {
    Optional<String> first = silent(endpoints());
    if (first.isEmpty()) {
      return;
    }
    Duration limit = ADDRESS.matcher(first.get()).matches() ? ADDRESS_LIMIT : NAME_LIMIT;
    Duration end = run.clock().elapsed().plus(limit);
    String name = "the cluster's endpoint answers on " + labelOf(host);
    // The last look ends the wait with advice, before the wait's own limit.
    run.await(
        Wait.named(name, limit.plusMinutes(1)).every(PACE),
        () -> {
          Optional<String> silent = silent(endpoints());
          if (silent.isEmpty()) {
            return Poll.done(true);
          }
          return run.clock().elapsed().compareTo(end) < 0
              ? Poll.notYet(silent.get() + " does not answer")
              : Poll.never(
                  Code.ENDPOINT_UNREACHABLE, found(silent.get()), NEXT + " Then try again.");
        });
  }

  private String found(String endpoint) {
    return "%s gets no answer from the cluster's endpoint %s, which kubeadm join needs."
        .formatted(labelOf(host), endpoint);
  }

  /**
   * Without a master that tells them, the host reads {@code cluster-info} anonymously, if it may.
   */
  private List<String> endpoints() {
    List<String> told = master.map(KubeadmMaster::addresses).orElse(List.of());
    if (told.size() > 1) {
      return configured(told).distinct().toList();
    }
    Stream<String> servers = told.isEmpty() ? serversOfMembers() : told.stream().limit(1);
    return servers
        .map(server -> SERVER.matcher(get(server, CLUSTER_INFO).wholeOut()))
        .filter(Matcher::find)
        .findFirst()
        .map(info -> List.of(info.group(1)))
        .orElse(List.of());
  }

  /** An endpoint without a port has that of the API server. */
  private static Stream<String> configured(List<String> told) {
    return told.stream()
        .skip(1)
        .map(one -> one.matches(".*:\\d+") ? one : one + told.get(0).replaceFirst(".*:", ":"));
  }

  private Stream<String> serversOfMembers() {
    return members.stream()
        .filter(EtcdMember::votes)
        .flatMap(voter -> voter.peerUrls().stream())
        .map(url -> url.getRawAuthority().replaceFirst(":\\d+$", "") + API_PORT);
  }

  /** Any status counts as an answer: the request has no credentials. */
  private Optional<String> silent(List<String> endpoints) {
    return endpoints.stream().filter(this::isSilent).findFirst();
  }

  private boolean isSilent(String endpoint) {
    CommandResult answer = get(endpoint, "/version");
    return !answer.succeeded() && !HostCommands.couldNotRun(answer) && !isOwn(endpoint);
  }

  /** The host has no authority yet to check certificates by. kubeadm does that later. */
  private CommandResult get(String server, String path) {
    String url = "https://" + server + path;
    return HostCommands.ask(
        host, "asking " + url, Command.of("curl", "-gsk", "-m", "5", url).asRoot());
  }
}
