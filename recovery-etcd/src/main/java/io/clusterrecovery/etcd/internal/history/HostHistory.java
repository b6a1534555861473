package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import java.util.List;
import java.util.Optional;

/**
 * The answer of one {@link KnownHost}.
 *
 * @param history empty if the host has no data, or could not be asked
 * @param found the names that its settings and its running etcd give its member
 * @param unread why its database was not read, unless that is absent, damaged or in use
 * @param failedLook why the host could not be asked
 */
public record HostHistory(
    String name,
    KnownHost.Part part,
    Optional<MemberHistory> history,
    List<String> found,
    Optional<String> unread,
    Optional<FailedObservation> failedLook) {

  public Optional<Refusal> failure() {
    return failedLook.map(FailedObservation::why);
  }

  /** {@return whether the request has gone out to the host, and nothing has answered} */
  public boolean isSilent() {
    return failedLook.filter(look -> look.reach() == FailedObservation.Reach.SILENT).isPresent();
  }

  HostHistory with(MemberHistory located) {
    return new HostHistory(name, part, Optional.of(located), found, unread, failedLook);
  }
}
