package io.clusterrecovery.site.internal.scope;

import static io.clusterrecovery.site.internal.scope.MasterSearch.attempt;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.Questions;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import io.clusterrecovery.site.internal.cluster.Visit.Reach;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Waits for the logins of one {@link MasterSearch}. A login to a host that is off takes long to
 * fail, so another host tries its SSH port, and only a host with an open port gets the whole time.
 */
final class SearchLogins {
  /** After this time, another host tries the SSH port. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(1);

  private final ClusterConnections connections;
  private final Collection<String> named;

  private final Map<Master, Reach> reaches = new ConcurrentHashMap<>();

  /** The first host with a login. It tries the SSH ports of those that take long. */
  private final CompletableFuture<RemoteHost> witness = new CompletableFuture<>();

  /**
   * Makes no login yet.
   *
   * @param named the masters that the command names
   */
  SearchLogins(ClusterConnections connections, Collection<String> named) {
    this.connections = connections;
    this.named = named;
  }

  Reach reach(Master master) {
    Reach known = reaches.get(master);
    Reach reach = known != null ? known : attempt(() -> logIn(master), Reach.NOT_SEEN);
    reaches.put(master, reach);
    return reach;
  }

  /** {@return a host with a login, if there is one yet} */
  Optional<RemoteHost> findWitness() {
    return Optional.ofNullable(witness.getNow(null));
  }

  private Reach logIn(Master master) {
    RemoteHost host = connections.host(master);
    CompletableFuture<Optional<FailedObservation>> login = HostLogin.startUnlessSilent(host);
    Questions.await(CompletableFuture.anyOf(login, witness), HostLogin.slowLimit(host));
    // A command names a master mostly to call it lost, so its port is tried at once.
    boolean atOnce = named.contains(master.name());
    if (!atOnce) {
      Questions.await(login, LOGIN_LIMIT);
    }
    return awaitLogin(master, host, login, atOnce ? LOGIN_LIMIT : Duration.ZERO);
  }

  private static boolean hasSucceeded(CompletableFuture<Optional<FailedObservation>> login) {
    return login.isDone() && Concurrently.join(login).isEmpty();
  }

  /**
   * Tries the host's SSH port, unless the login has succeeded.
   *
   * @param left the time that the login still has if that port is closed
   */
  private Reach awaitLogin(
      Master master,
      RemoteHost host,
      CompletableFuture<Optional<FailedObservation>> login,
      Duration left) {
    boolean on = !hasSucceeded(login) && hasSshPort(host, master);
    if (on) {
      Questions.await(login, HostLogin.slowLimit(host));
    } else if (!left.isZero()) {
      Questions.await(login, left);
    }
    Optional<FailedObservation> failure =
        login.isDone() ? Concurrently.join(login) : Optional.of(FailedObservation.underWay());
    if (failure.isPresent()) {
      // Without a witness, nobody has tried the address of a host that this machine could not ask.
      boolean untried =
          failure.get().reach() == FailedObservation.Reach.NOT_ASKED
              && login.isDone()
              && !witness.isDone();
      return failure.get().isAnswered(() -> on) || untried ? Reach.NOT_SEEN : Reach.SILENT;
    }
    witness.complete(host);
    return Reach.SEEN;
  }

  private boolean hasSshPort(RemoteHost host, Master master) {
    return witness.isDone()
        && attempt(
            () -> PortProbe.findsSsh(Concurrently.join(witness), host, List.of(master.address())),
            true);
  }
}
