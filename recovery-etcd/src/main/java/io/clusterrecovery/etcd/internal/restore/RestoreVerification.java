package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.serving.ServingFailure;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.Setting;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Reads a restored cluster back. */
final class RestoreVerification {
  private static final Duration PACE = Duration.ofMillis(100);

  private RestoreVerification() {}

  /**
   * The restored data, as the running etcd must show it.
   *
   * @param directory where the data is, if the method tells that
   * @param revision its revision before anybody has written
   */
  record Expected(Optional<String> directory, long revision) {}

  /** A verified etcd, or else the sign of other data. */
  private record Answer(Optional<VerifiedEtcd> verified, String otherData) {}

  /**
   * Waits until etcd reads and writes, and proves that it is a cluster of one with the restored
   * data. An etcd with other data is fenced.
   */
  static VerifiedEtcd verify(
      RestoreSettings settings,
      RestoreMethod.Restoration restoration,
      Expected expected,
      RunContext run) {
    Wait wait =
        Wait.named("restored etcd reads and writes", settings.tuning().healthyLimit()).every(PACE);
    Answer answer = watch(settings).await(run, wait, () -> look(settings, expected, run));
    if (answer.verified().isPresent()) {
      return answer.verified().get();
    }
    String found =
        "The running etcd does not have the restored data: %s.".formatted(answer.otherData());
    String next =
        "the data directory in etcd's settings. Check that the endpoint is the survivor's.";
    run.line(found);
    throw restoration.fence(run)
        ? run.failure(
            Code.VERIFICATION_FAILED, found + " The SDK has fenced it.", "Correct " + next, null)
        : run.failure(
            Code.VERIFICATION_FAILED,
            found,
            "Stop etcd on the survivor, and correct " + next,
            null);
  }

  /**
   * Reads back what an earlier run restored; others may have joined since. It is waited for, since
   * operators of a platform may start etcd anew at this moment.
   */
  static RestoreResult readBack(RestoreSettings settings, RestoreRecord earlier, RunContext run) {
    Wait wait =
        Wait.named("etcd that was restored before answers", settings.tuning().healthyLimit());
    return watch(settings).await(run, wait.every(PACE), () -> readAgain(settings, earlier, run));
  }

  private static Poll<RestoreResult> readAgain(
      RestoreSettings settings, RestoreRecord earlier, RunContext run) {
    try (EtcdClient client = EtcdEndpoints.of(settings.etcd()).connect(endpoint(settings))) {
      client.linearizableRead();
      EndpointStatus status = client.status();
      EtcdMember member =
          client.members().stream()
              .filter(m -> m.name().equals(settings.memberName()))
              .findFirst()
              .orElseThrow(() -> gone(settings, run));
      return Poll.done(result(settings, earlier, status, member, run));
    } catch (EtcdCallException e) {
      return ServingFailure.of(e);
    }
  }

  /** The present state of an earlier run's restore. */
  static RestoreResult result(
      RestoreSettings settings,
      RestoreRecord earlier,
      EndpointStatus status,
      EtcdMember member,
      RunContext run) {
    RunId restored = new RunId(earlier.run());
    Function<String, SafetySnapshot> kept =
        when ->
            SafetySnapshots.findEarlier(settings, restored, when)
                .or(() -> SafetySnapshots.recall(when, run, SafetySnapshots.EARLIER))
                .orElse(SafetySnapshots.none("see the result of the run that restored etcd"));
    return new RestoreResult(
        restored,
        status.clusterId(),
        member,
        status.revision(),
        earlier.verified(),
        List.of(),
        kept.apply("before"),
        kept.apply("after"),
        run.changed(),
        run.remaining(),
        OptionalLong.empty(),
        List.of(),
        List.of(),
        NamedLoss.recall(run),
        settings.method().holdsControllers()
            && settings.apiHosts().stream().anyMatch(ControllerHold::isThere));
  }

  private static Poll<Answer> look(RestoreSettings settings, Expected expected, RunContext run) {
    try (EtcdClient client = EtcdEndpoints.of(settings.etcd()).connect(endpoint(settings))) {
      List<EtcdMember> members = client.members();
      Duration answered = run.clock().elapsed();
      if (!isAlone(members, settings.peerUrl())) {
        return Poll.never(
            Code.VERIFICATION_FAILED,
            "The restored cluster should have one member, but it has %s.".formatted(members),
            whatToDoAbout(members, settings.peerUrl()));
      }
      client.linearizableRead();
      Optional<HostData> data =
          expected.directory().map(directory -> HostData.on(settings.survivor(), directory));
      Optional<String> other = otherData(client.status(), data, expected);
      if (other.isPresent()) {
        return Poll.done(new Answer(Optional.empty(), other.get()));
      }
      if (settings.forces(Setting.DISARM_NO_SPACE)) {
        client.disarmNoSpace();
      }
      client.writeTest("io.clusterrecovery/" + run.runId());
      EndpointStatus status = client.status();
      Instant verifiedAt =
          Instant.parse(run.once("verifiedAt", () -> run.clock().now().toString()));
      return Poll.done(
          new Answer(
              Optional.of(
                  new VerifiedEtcd(
                      status.clusterId(), members.get(0), status.revision(), verifiedAt, answered)),
              ""));
    } catch (EtcdCallException e) {
      return ServingFailure.of(e);
    }
  }

  /**
   * {@return what shows that the running etcd has other data than the restored}
   *
   * @param data what is in the restored directory; empty if the directory is not known
   */
  static Optional<String> otherData(
      EndpointStatus running, Optional<HostData> data, Expected expected) {
    if (data.isPresent()) {
      String directory = expected.directory().orElseThrow();
      if (!(data.get() instanceof HostData.Of restored)) {
        return Optional.of("etcd answers, but %s has no readable log".formatted(directory));
      }
      if (!restored.owner().clusterId().equals(running.clusterId())) {
        return Optional.of(
            "its cluster id is %s, and that of %s is %s"
                .formatted(running.clusterId(), directory, restored.owner().clusterId()));
      }
      if (!restored.owner().memberId().equals(running.memberId())) {
        return Optional.of(
            "its member id is %s, and that of %s is %s"
                .formatted(running.memberId(), directory, restored.owner().memberId()));
      }
    }
    return running.revision() < expected.revision()
        ? Optional.of(
            "its revision is %s, and that of the restored data is %s"
                .formatted(running.revision(), expected.revision()))
        : Optional.empty();
  }

  /** The list stays as it is until somebody removes what was added. */
  static String whatToDoAbout(List<EtcdMember> members, URI peerUrl) {
    List<String> others =
        members.stream()
            .filter(m -> !m.peerUrls().contains(peerUrl))
            .map(m -> "'etcdctl member remove " + m.id() + "'")
            .toList();
    return others.isEmpty()
        ? "Stop etcd on the survivor, and find out which host joined the cluster."
        : "Find out who added a member, and stop etcd on its host. Run %s, then run the step again."
            .formatted(String.join(" and ", others));
  }

  /** A member can have several peer URLs; a restore is told one of them. */
  static boolean isAlone(List<EtcdMember> members, URI peerUrl) {
    return members.size() == 1
        && members.get(0).votes()
        && members.get(0).peerUrls().contains(peerUrl);
  }

  private static ComponentWatch watch(RestoreSettings settings) {
    return ComponentWatch.ofEtcd(
        settings.survivor(), settings.service().flatMap(EtcdService::unitName));
  }

  private static URI endpoint(RestoreSettings settings) {
    return EtcdEndpoints.of(settings.etcd()).first();
  }

  private static RuntimeException gone(RestoreSettings settings, RunContext run) {
    return run.failure(
        Code.VERIFICATION_FAILED,
        "The restored cluster no longer has a member '" + settings.memberName() + "'.",
        "Somebody removed it after the restore. Check the member list with 'etcdctl member list'.",
        null);
  }
}
