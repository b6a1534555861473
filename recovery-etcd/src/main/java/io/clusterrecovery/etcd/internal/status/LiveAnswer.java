package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The answers of a running etcd.
 *
 * @param members empty if etcd does not list them, as a learner does not
 * @param missing the installer's keys that the cluster lacks
 * @param bare whether it has Kubernetes' first objects, and none of the installer's
 * @param quorum whether a linearizable read has succeeded
 * @param unanswered the first call that was denied, was late twice, or did not list the alarms; the
 *     other values may then lack something
 */
public record LiveAnswer(
    EndpointStatus status,
    List<EtcdMember> members,
    Optional<ClusterIdentity> identity,
    List<String> missing,
    boolean bare,
    List<String> alarms,
    boolean quorum,
    Optional<EtcdCallException> unanswered) {

  /**
   * Asks one member.
   *
   * @param landmarks keys below the cluster's prefix that the installer writes
   * @throws EtcdCallException if etcd does not tell its status
   */
  public static LiveAnswer of(
      EtcdClient client, List<ClusterIdentity> expected, List<String> landmarks) {
    Calls calls = new Calls();
    EndpointStatus first = client.status();
    Optional<EndpointStatus> current =
        first.seesLeader() && first.role() == EtcdMember.Role.VOTER
            ? calls.ask(() -> statusAfterRead(client))
            : Optional.empty();
    Optional<ClusterIdentity> identity =
        calls.ask(() -> LiveIdentity.of(client, expected)).flatMap(found -> found);
    List<String> missing =
        identity.stream()
            .flatMap(own -> landmarks.stream().map(key -> own.prefix() + key))
            .filter(key -> calls.ask(() -> client.value(key).isEmpty()).orElse(false))
            .toList();
    List<EtcdMember> members = calls.ask(client::members).orElse(List.of());
    List<String> alarms =
        current.flatMap(any -> calls.ask(client::alarms, refusal -> true)).orElse(List.of());
    return new LiveAnswer(
        current.orElse(first),
        members,
        identity,
        missing,
        !missing.isEmpty() && missing.size() == landmarks.size(),
        alarms,
        current.isPresent(),
        first.role() == EtcdMember.Role.VOTER ? calls.unanswered : Optional.empty());
  }

  /** {@return whether each call got a yes or a no} */
  public boolean complete() {
    return unanswered.isEmpty();
  }

  /** After the read, the member's revision covers every acknowledged write. */
  private static EndpointStatus statusAfterRead(EtcdClient client) {
    client.linearizableRead();
    return client.status();
  }

  /**
   * {@return the ids of removed members, which only the database has} They are read only where
   * nothing else tells: whether a lone member without Kubernetes was founded anew, and whether a
   * cluster without quorum was forced after a snapshot that seems newer.
   */
  public Optional<Set<String>> removed(Supplier<Optional<HostDatabase>> database) {
    return !quorum || (members.size() == 1 && identity.isEmpty())
        ? database
            .get()
            .filter(read -> read.current().size() == members.size())
            .map(read -> read.stored().removed())
        : Optional.empty();
  }

  public WalHead owner() {
    return new WalHead(status.memberId(), status.clusterId());
  }

  /** {@return the name of the member that has answered} */
  public Optional<String> name() {
    return members.stream()
        .filter(entry -> entry.started() && entry.id().equals(status.memberId()))
        .map(EtcdMember::name)
        .findFirst();
  }

  /** {@return the names that a host's settings and its running etcd give its member} */
  public static List<String> names(Map<String, String> settings, Optional<LiveAnswer> live) {
    return Stream.concat(
            Stream.ofNullable(settings.get("name")), live.flatMap(LiveAnswer::name).stream())
        .toList();
  }

  /** Repeats a call that gets no answer, until one call has stayed without an answer twice. */
  private static final class Calls {
    private Optional<EtcdCallException> unanswered = Optional.empty();

    <T> Optional<T> ask(Supplier<T> call) {
      return ask(call, refusal -> refusal.kind() == EtcdCallException.Kind.ACCESS_DENIED);
    }

    /** Takes a test for the refusals that leave the question open. Any other refusal is a no. */
    <T> Optional<T> ask(Supplier<T> call, Predicate<EtcdCallException> leavesOpen) {
      for (int tries = unanswered.isEmpty() ? 2 : 1; ; tries--) {
        try {
          return Optional.of(call.get());
        } catch (EtcdCallException e) {
          if (e.isTransient() && tries > 1) {
            continue;
          }
          if (e.isTransient() || leavesOpen.test(e)) {
            unanswered = unanswered.or(() -> Optional.of(e));
          }
          return Optional.empty();
        }
      }
    }
  }
}
