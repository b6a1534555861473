package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.internal.shared.host.Reading;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Checks a running learner before its vote: version, quota and peer port. A learner can be removed
 * without risk, and the second of two voters cannot. Used from one thread.
 */
final class LearnerCheck {
  /** A resolver or a network may fail for a moment. */
  private static final Duration PROOF_LIMIT = Duration.ofSeconds(15);

  private final GrowthSettings settings;
  private final MemberGrowth growth;
  private final Clock clock;
  private @Nullable Duration unprovenSince;
  private boolean passed;

  LearnerCheck(GrowthSettings settings, MemberGrowth growth, Clock clock) {
    this.settings = settings;
    this.growth = growth;
    this.clock = clock;
  }

  /**
   * {@return done if the learner may vote}
   *
   * @param own what the learner says of itself
   */
  Poll<String> check(EtcdMember learner, EndpointStatus own, List<VoterReport> reports) {
    if (passed) {
      return Poll.done(learner.id());
    }
    List<Refusal> unfit =
        NewEtcdRules.of(growth.add(), reports).refusals(Optional.of(own.version()), quota());
    if (!unfit.isEmpty()) {
      return Poll.never(unfit.get(0).code(), unfit.get(0).found(), unfit.get(0).next());
    }
    PeerProbe.Result ports =
        new PeerProbe(settings).probe(List.of(learner), MembershipRules.members(reports));
    String host = labelOf(growth.add().host());
    if (!ports.closed().isEmpty()) {
      return retryOrFail(
          Code.ETCD_UNREACHABLE,
          "The new member runs, but %s.".formatted(ports.closed().get(0)),
          "Check the peer URL, --listen-peer-urls of etcd on %s, and the firewall between the hosts. Then run the step again."
              .formatted(host));
    }
    // The learner's own host reaches the port whatever a firewall does.
    Optional<RecoveryException> failure = ports.failureOfAllBut(host);
    if (failure.isPresent()) {
      return retryOrFail(
          failure.get().code(),
          "The new member runs, but no other host could try its peer port. "
              + failure.get().found(),
          failure.get().next());
    }
    passed = true;
    return Poll.done(learner.id());
  }

  /** A host that does not answer now cannot tell; a quota that is too small raises an alarm. */
  private OptionalLong quota() {
    return Reading.of(() -> growth.start().quota())
        .orNote("the new member's quota")
        .orElse(OptionalLong.empty());
  }

  private Poll<String> retryOrFail(Code code, String found, String next) {
    Duration since = unprovenSince == null ? clock.elapsed() : unprovenSince;
    unprovenSince = since;
    return clock.elapsed().minus(since).compareTo(PROOF_LIMIT) < 0
        ? Poll.notYet(found)
        : Poll.never(code, found, next);
  }
}
