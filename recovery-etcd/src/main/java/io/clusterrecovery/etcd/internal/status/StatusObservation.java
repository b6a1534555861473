package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One look at a member. A supplier may have to wait for the host.
 *
 * @param files the state of its files; their content is left out if etcd has listed its members
 * @param database its database, also if etcd has answered
 */
public record StatusObservation(
    Reply reply,
    DataCheck files,
    Supplier<Optional<String>> directory,
    Supplier<ServiceState> service,
    Supplier<Optional<HostDatabase>> database) {

  /**
   * The result of asking an etcd.
   *
   * @param etcd the way to it, if it has answered
   * @param failure the reason why the answer is missing or incomplete
   */
  public record Reply(
      Optional<LiveAnswer> answer,
      Optional<EtcdEndpoints> etcd,
      Optional<? extends RuntimeException> failure) {
    static final Reply NONE = new Reply(Optional.empty(), Optional.empty(), Optional.empty());

    static Reply failedWith(RuntimeException failure) {
      return new Reply(Optional.empty(), Optional.empty(), Optional.of(failure));
    }

    /** {@return why etcd cannot be asked, if more time would not help} */
    public Optional<String> denied() {
      return failure.filter(Reply::isDenial).map(FailureText::of);
    }

    /** {@return the refusal, if the host forbids the tunnel to etcd} */
    public Optional<Refusal> forbidden() {
      return failure.orElse(null) instanceof RecoveryException e
          ? ForbiddenTunnels.find(e)
          : Optional.empty();
    }

    /** {@return any other reason why an answer is missing} */
    public Optional<String> unanswered() {
      return failure.filter(e -> !isDenial(e)).map(FailureText::of);
    }

    private static boolean isDenial(RuntimeException failure) {
      return !(failure instanceof EtcdCallException call)
          || call.kind() == EtcdCallException.Kind.ACCESS_DENIED;
    }

    /** {@return the answer, if it lists the members} Otherwise the files have to tell. */
    public Optional<LiveAnswer> listing() {
      return answer.filter(live -> !live.members().isEmpty());
    }
  }

  public MemberStatus status() {
    if (reply.answer().isPresent()) {
      return MemberStatus.of(reply.answer().get(), files.data());
    }
    ServiceState state = files.open() ? ServiceState.UNKNOWN : service.get();
    return MemberStatus.of(
        files.open() ? EtcdPresence.State.RUNS : EtcdPresence.State.STOPPED,
        state.supervision(),
        state.log().fatal().isPresent(),
        files.data());
  }

  /** {@return the highest raft index that the member knows to be committed} */
  public long index() {
    return reply.listing().map(live -> live.status().raftIndex()).orElse(files.index());
  }

  /** {@return why the database of an etcd that does not run was not read} See {@link DataCheck}. */
  public Optional<String> unread() {
    Optional<String> unread = files.unread();
    return unread.isPresent() && !files.open() && directory.get().isPresent()
        ? unread
        : Optional.empty();
  }
}
