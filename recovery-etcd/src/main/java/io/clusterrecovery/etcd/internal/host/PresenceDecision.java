package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses.OpenLog;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether a member runs on a host: a pure function of what the host shows.
 *
 * <p>A member is known by its id, which its log begins with. An etcd with another id is still this
 * member if it has its data directory, or may have its ports: the list of members can be older than
 * a member that has left and joined again.
 *
 * @param member the member
 * @param processes what its host shows
 */
public record PresenceDecision(EtcdMember member, EtcdProcesses processes) {

  /** The answer where nothing but what the look shows can start the member. */
  public EtcdPresence presence() {
    return held(log -> log.memberId().equals(member.id()), "%s has its log open")
        .or(() -> held(OpenLog::inData, "%s has its data directory open"))
        .map(EtcdPresence::runs)
        .or(() -> doubt().map(EtcdPresence::mayRun))
        .orElseGet(() ->
            EtcdPresence.stopped("no process has its log open, and nothing listens on its ports"));
  }

  /** The answer where any service of the host may be what runs the member. */
  public EtcdPresence presenceUnderAnyService() {
    EtcdPresence seen = presence();
    return seen.state() != EtcdPresence.State.STOPPED || processes.starting().isEmpty()
        ? seen
        : EtcdPresence.mayRun(
            "a service that starts at this moment may run the member: "
                + String.join(", ", processes.starting()));
  }

  private Optional<String> doubt() {
    if (!processes.failure().isEmpty()) {
      return Optional.of(processes.failure());
    }
    return ports()
        .filter(processes.ports()::has)
        .findFirst()
        .map("something listens on its port %s"::formatted)
        .or(() ->
            held(log -> log.memberId().isEmpty(), "%s has an etcd log open that cannot be read"))
        .or(() -> held(this::mayBeElsewhere, "%s runs etcd in a separate network namespace"));
  }

  /** A port of a pod's own network says nothing of the port by which others reach it. */
  private boolean mayBeElsewhere(OpenLog log) {
    return !log.inHostNetwork() && !processes.dataFound();
  }

  private Stream<Integer> ports() {
    return Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
        .map(Urls::port)
        .filter(port -> port > 0)
        .sorted()
        .distinct();
  }

  private Optional<String> held(Predicate<OpenLog> which, String words) {
    return processes.logs().stream()
        .filter(which)
        .map(OpenLog::program)
        .sorted()
        .findFirst()
        .map(words::formatted);
  }
}
