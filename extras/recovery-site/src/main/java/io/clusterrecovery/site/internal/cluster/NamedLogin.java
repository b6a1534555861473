package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A master whose name leads elsewhere than its address, such as into a management network. The name
 * may also be another cluster's host, or a successor's. So the host behind it gets no other command
 * until it has shown the master's address; otherwise the SDK logs in at that address. Thread-safe.
 */
public final class NamedLogin implements WrappedHost {
  /** For the address of a host whose name is silent. This machine may well have no route to it. */
  private static final Duration ADDRESS_LIMIT = Duration.ofSeconds(2);

  private final String called;
  private final String alias;
  private final RemoteHost byName;
  private final String address;
  private final RemoteHost byAddress;
  private volatile @Nullable RemoteHost chosen;

  /** Takes two hosts that the caller closes. {@code called} is the name in plans and journals. */
  public NamedLogin(
      String called, String alias, RemoteHost byName, String address, RemoteHost byAddress) {
    this.called = called;
    this.alias = alias;
    this.byName = byName;
    this.address = address;
    this.byAddress = byAddress;
  }

  /** Holds no lock, so that no caller waits out another's time-out at a host that is off. */
  @Override
  public RemoteHost host() {
    RemoteHost host = chosen;
    if (host == null) {
      host = ReadOnlyWork.run(this::choose);
      chosen = host;
    }
    return host;
  }

  private RemoteHost choose() {
    try {
      if (HostAddresses.isOf(byName, address)) {
        return byName;
      }
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return afterFailureOfName(FailedObservation.of(e));
    }
    Optional<FailedObservation> failure = HostLogin.attempt(byAddress);
    if (failure.isEmpty()) {
      return byAddress;
    }
    Refusal why = failure.get().why();
    throw failure
        .get()
        .reach()
        .mark(
            Refusals.refused(
                why.code(),
                "%s And 'ssh %s' leads to a host that lacks the address %s."
                    .formatted(why.found(), alias, address),
                why.next() + " Or correct that name, or the master's address."));
  }

  private RemoteHost afterFailureOfName(FailedObservation ofName) {
    Optional<FailedObservation> ofAddress =
        HostLogin.attempt(byAddress, ADDRESS_LIMIT, () -> false);
    if (ofAddress.isEmpty()) {
      return byAddress;
    }
    boolean nameHasAnswered = ofName.reach() == Reach.ANSWERED && !hasOtherKey(ofName);
    boolean byItsAddress = !nameHasAnswered && ofAddress.get().isOn(() -> false);
    FailedObservation told = byItsAddress ? ofAddress.get() : ofName;
    // Another machine behind the name says nothing about the one at the address.
    Reach reach = !byItsAddress && hasOtherKey(ofName) ? Reach.NOT_ASKED : told.reach();
    throw reach.mark(Refusals.refused(told.why().code(), told.why().found(), told.why().next()));
  }

  private static boolean hasOtherKey(FailedObservation failure) {
    return failure.why().code() == Code.HOST_KEY_CHANGED;
  }

  /** {@return whether the name has turned out not to lead to this master} */
  boolean usesAddress() {
    return byAddress.equals(chosen);
  }

  private RemoteHost likely() {
    return usesAddress() ? byAddress : byName;
  }

  @Override
  public String name() {
    return called;
  }

  @Override
  public String label() {
    return called;
  }

  @Override
  public List<String> forced() {
    return List.of();
  }

  @Override
  public Duration connectLimit() {
    return likely().connectLimit();
  }

  @Override
  public int sshPort() {
    return likely().sshPort();
  }

  /** Until one way is chosen, a login tries both. */
  @Override
  public List<InetSocketAddress> loginAddresses() {
    RemoteHost host = chosen;
    if (host != null) {
      return host.loginAddresses();
    }
    List<List<InetSocketAddress>> both =
        List.of(byName.loginAddresses(), byAddress.loginAddresses());
    return both.stream().anyMatch(List::isEmpty)
        ? List.of()
        : both.stream().flatMap(List::stream).toList();
  }

  @Override
  public String toString() {
    return likely().toString();
  }
}
