package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.DirectWay;
import io.clusterrecovery.etcd.internal.client.DirectWay.Reply;
import io.clusterrecovery.etcd.internal.client.DirectWay.Target;
import io.clusterrecovery.etcd.internal.client.EtcdConnector;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One look at members from this machine, which may reach those that a cut-off survivor does not. A
 * caller begins it before its other looks, and takes the replies after them. Silence here proves
 * nothing: most operators have no route to etcd. Thread-safe.
 */
public final class DirectObserver {

  private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(2);

  private final Optional<DirectWay> way;
  private final URI usual;
  private final RemoteHost survivor;
  private final Map<Target, Attempt> attempts = new ConcurrentHashMap<>();
  private final Map<Target, Supplier<List<Attempt>>> lookups = new ConcurrentHashMap<>();

  /** Takes the survivor's way to etcd for its certificates, and its host for its resolver. */
  public DirectObserver(EtcdEndpoints cluster, RemoteHost survivor) {
    if (survivor instanceof EtcdConnector own) {
      this.way = own.directWay();
    } else {
      this.way = DirectWay.isMadeUp(survivor) ? Optional.empty() : cluster.direct();
    }
    this.usual = cluster.first();
    this.survivor = survivor;
  }

  /** Begins to ask a member, also at these addresses of its host, and does not wait. */
  public void begin(EtcdMember member, List<String> addresses) {
    var _ = attempts(member, addresses);
  }

  /**
   * {@return the replies at these members' addresses, whoever gave them} See {@link DirectRules}.
   */
  public List<Reply> replies(
      List<EtcdMember> members, Function<EtcdMember, List<String>> addresses) {
    List<Supplier<List<Attempt>>> begun =
        members.stream()
            .flatMap(member -> attempts(member, addresses.apply(member)).stream())
            .toList();

    return begun.stream()
        .flatMap(some -> some.get().stream())
        .flatMap(attempt -> attempt.await().stream())
        .toList();
  }

  /** {@return whether an SSH server answers at one of these ports of an address or name} */
  boolean findsSsh(String host, List<Integer> ports) {
    if (way.isEmpty()) {
      return false;
    }
    List<Target> targets =
        NameLookup.findOrNote(survivor, host, LOOKUP_LIMIT).stream()
            .flatMap(address ->
                ports.stream().map(port -> new Target(URI.create("ssh://any:" + port), address)))
            .toList();
    return Concurrently.map(targets, way.get()::greets).contains(true);
  }

  private List<Supplier<List<Attempt>>> attempts(EtcdMember member, List<String> addresses) {
    List<Target> targets =
        way.isEmpty() ? List.of() : DirectRules.targets(member, addresses, usual);
    List<Attempt> dialled = targets.stream().map(this::dial).toList();
    List<Supplier<List<Attempt>>> all = new ArrayList<>();
    all.add(() -> dialled);
    if (targets.stream().allMatch(target -> IpAddresses.parseHost(target.host()).isEmpty())) {
      targets.forEach(named -> all.add(lookups.computeIfAbsent(named, this::dialAsResolved)));
    }
    return all;
  }

  /** The cluster's names are often known only on its own hosts. */
  private Supplier<List<Attempt>> dialAsResolved(Target named) {
    return Concurrently.supply(() ->
        NameLookup.findOrNote(survivor, named.host(), LOOKUP_LIMIT).stream()
            .map(address -> dial(new Target(named.url(), address)))
            .toList());
  }

  private Attempt dial(Target target) {
    return attempts.computeIfAbsent(target, any -> Attempt.start(way.orElseThrow(), target));
  }

  /**
   * One target. An attempt that nobody awaits ends at the limits of its calls.
   *
   * @param hadItsTime completes with {@code open}, or after the watch's grace. An address has
   *     longer only if the other looks take longer
   */
  private record Attempt(
      CompletableFuture<Boolean> open,
      CompletableFuture<Boolean> hadItsTime,
      Supplier<Optional<Reply>> reply) {
    static Attempt start(DirectWay way, Target target) {
      CompletableFuture<Boolean> open = Concurrently.start(() -> way.isOpen(target));
      return new Attempt(
          open,
          open.copy()
              .completeOnTimeout(
                  false, PortWatch.current().grace().toMillis(), TimeUnit.MILLISECONDS),
          // A stranger's time-out must not make the caller take the cluster for slow.
          Concurrently.supply(() ->
              Concurrently.join(open)
                  ? new TimeOuts().watch(() -> way.ask(target))
                  : Optional.empty()));
    }

    Optional<Reply> await() {
      return Concurrently.join(hadItsTime) || open.isDone() ? reply.get() : Optional.empty();
    }
  }
}
