package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.components.PeerRejections;
import io.clusterrecovery.etcd.internal.growth.LearnerProgress.Sight;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.host.Reading;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows a new member from its start to its vote.
 *
 * <p>It is promoted only while every voter is healthy, after {@link LearnerCheck}, and by whichever
 * voter answers. What counts as progress is that its host has received more, that its own log has
 * grown, or that it has started. While the cluster does not answer, nothing is held against it,
 * unless it is the second voter that the cluster waits for.
 */
final class GrowthWatch {
  private static final Duration PACE = Duration.ofMillis(100);
  private static final Duration NEWEST = Duration.ofSeconds(1);

  private final List<MemberToAdd> wanted;
  private final MemberGrowth growth;
  private final LearnerCalls steps;
  private final Duration stallLimit;
  private final List<RemoteHost> voters;
  private final Duration begun;
  private final RunContext run;
  private final LearnerProgress catchUp;
  private final LearnerMonitor monitor;
  private final LearnerCheck check;
  private @Nullable Duration writtenAt;
  private Poll<Long> written = Poll.notYet("nothing written");

  GrowthWatch(GrowthSettings settings, MemberGrowth growth, LearnerCalls steps, RunContext run) {
    this.wanted = settings.adds();
    this.growth = growth;
    this.steps = steps;
    this.stallLimit = settings.stallLimit();
    this.run = run;
    this.voters =
        Stream.concat(settings.hosts().values().stream(), settings.probeHosts().stream())
            .distinct()
            .toList();
    this.begun = now();
    this.catchUp = new LearnerProgress(stallLimit, now());
    this.monitor = new LearnerMonitor(steps.connections(), growth.start());
    this.check = new LearnerCheck(settings, growth, run.clock());
  }

  /** Returns when the member votes. */
  void untilVote(Duration limit) {
    watch()
        .await(
            run,
            Wait.named("member " + name() + " is in sync and a voter", limit).every(PACE),
            this::poll);
  }

  private ComponentWatch watch() {
    return ComponentWatch.ofEtcd(growth.add().host(), Optional.empty()).onlyExplaining();
  }

  private Poll<String> poll() {
    Poll<LearnerCalls.Found> found = steps.found();
    if (found instanceof Poll.Done<LearnerCalls.Found> there) {
      return poll(there.value());
    }
    Optional<EtcdMember> needed =
        growth.add().addedByStarter() ? steps.neededBeforeItStarts() : Optional.empty();
    if (needed.isPresent()) {
      return underWay(new LearnerCalls.Found(needed.get(), 0, 0), "quorum needs this member");
    }
    catchUp.seesNothing(now());
    return found instanceof Poll.Never<LearnerCalls.Found> never
        ? Poll.never(never.code(), never.found(), never.next())
        : Poll.notYet(((Poll.NotYet<LearnerCalls.Found>) found).seen());
  }

  private Poll<String> poll(LearnerCalls.Found found) {
    EtcdMember member = found.member();
    if (member.votes() && member.started()) {
      return Poll.done(member.id());
    }
    Poll<String> promoted = member.started() ? promoted(member) : Poll.notYet("");
    return promoted instanceof Poll.NotYet<String> notYet
        ? underWay(found, notYet.seen())
        : promoted;
  }

  /** The host is looked at after the promotion was tried: a look takes time. */
  private Poll<String> underWay(LearnerCalls.Found found, String why) {
    EtcdMember member = found.member();
    LearnerMonitor.Seen seen = monitor.at(now(), member);
    catchUp.sees(
        new Sight(
            member.started(), seen.received(), found.total(), seen.index(), found.leaderIndex()),
        now());
    if (seen.failure().isPresent()) {
      return doesNotStart(seen.failure().get());
    }
    return catchUp.isStalled(now()) ? stalled(why) : Poll.notYet(words(why));
  }

  private String words(String why) {
    return why.isEmpty() ? catchUp.words() : catchUp.words() + "; " + why;
  }

  /** A voter that is away is not the new member's fault: it has all its time once that is back. */
  private Poll<String> promoted(EtcdMember member) {
    if (!growth.start().promotes() && !member.name().equals(name())) {
      return Poll.never(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "etcd on %s has started as '%s', not as '%s'.".formatted(host(), member.name(), name()),
          "Give the same name in etcd's --name and to the SDK. Then run the step again.");
    }
    // A new member may answer only after seconds, so the voters are asked afterwards.
    Optional<EtcdClient.EndpointStatus> own =
        growth.start().promotes() ? Optional.empty() : monitor.status(member);
    List<VoterReport> reports;
    try {
      reports = steps.reports();
    } catch (RefusedException e) {
      ForbiddenTunnels.rethrow(e);
      return awaitOthers(e.found());
    }
    Optional<String> against = steps.againstPromotion(reports, wanted);
    if (against.isPresent()) {
      return awaitOthers(against.get());
    }
    if (growth.start().promotes()) {
      return Poll.notYet("the tool that started the member will promote it");
    }
    // The SDK could not verify a voter that it does not reach.

    if (own.isEmpty()) {
      return unanswered(member, reports);
    }
    Poll<String> checked = check.check(member, own.get(), reports);
    if (!(checked instanceof Poll.Done<String>)) {
      return checked;
    }
    return follows(member)
        ? steps.promoted(member)
        : Poll.notYet("the member has not taken the newest write");
  }

  /** At the URL of a healthy voter, that voter will always answer. */
  private Poll<String> unanswered(EtcdMember member, List<VoterReport> reports) {
    for (VoterReport other : reports) {
      if (!member.clientUrls().isEmpty()
          && other.voter().clientUrls().equals(member.clientUrls())) {
        return Poll.never(
            Code.ETCD_CONFIG_UNSUPPORTED,
            "Member %s advertises the client URLs of %s: %s."
                .formatted(name(), other.voter().name(), member.clientUrls()),
            "Correct --advertise-client-urls of etcd on %s. Then run the step again."
                .formatted(host()));
      }
    }
    return Poll.notYet("it does not answer from here at " + member.clientUrls());
  }

  private Poll<String> awaitOthers(String why) {
    catchUp.seesNothing(now());
    return Poll.notYet(why.replaceFirst("\\.$", ""));
  }

  /**
   * etcd promotes a member that has nine tenths of its log, also if its disk or its network hangs
   * by now (etcd's {@code server/etcdserver/server.go}, {@code isLearnerReady}). Of two voters,
   * quorum needs both. So a write must have reached the member within the last second.
   */
  private boolean follows(EtcdMember member) {
    if (writtenAt == null || now().minus(writtenAt).compareTo(NEWEST) > 0) {
      writtenAt = now();
      written = steps.written();
    }
    return written instanceof Poll.Done<Long> index
        && monitor.status(member).filter(own -> own.raftIndex() >= index.value()).isPresent();
  }

  /** etcd that only crashes will not get in sync, however long one waits. */
  private Poll<String> doesNotStart(String why) {
    return Poll.never(
        Code.ETCD_UNREACHABLE,
        "etcd on %s does not start: %s.".formatted(host(), why + askVoters()),
        "Correct the cause, then run the step again. etcd's log on that host may say more.");
  }

  private Poll<String> stalled(String why) {
    Optional<URI> closed = findClosedPeerPort();
    return Poll.never(
        Code.LEARNER_STALLED,
        "Member %s has made no progress for %s s: %s."
            .formatted(
                name(),
                stallLimit.toSeconds(),
                words(why)
                    + closed
                        .map(url -> ". %s does not answer from %s".formatted(url, host()))
                        .orElse("")
                    + askVoters()
                    + watch().explainInline().map(". "::concat).orElse("")),
        closed
            .map(url ->
                "Open port %s between the members, in the hosts' firewalls and in the network. Then run the step again."
                    .formatted(Urls.port(url)))
            .orElse(
                "Look at etcd's log on %s, and at the network between it and the other members."
                    .formatted(host())));
  }

  /** After a restore, no plan could try this: the voter did not run yet. */
  private Optional<URI> findClosedPeerPort() {
    return Reading.find(
            () -> {
              List<EtcdMember> healthy =
                  steps.reports().stream()
                      .filter(VoterReport::isHealthy)
                      .map(VoterReport::voter)
                      .toList();
              Map<URI, PeerPort> ports = PeerPorts.ask(growth.add().host(), healthy);
              return healthy.stream()
                  .filter(voter -> PeerPorts.of(voter, ports) == PeerPort.SILENT)
                  .flatMap(voter -> voter.peerUrls().stream())
                  .findFirst();
            })
        .orNote("whether %s reaches the voters".formatted(host()));
  }

  /** The member has started a moment before this watch. */
  private String askVoters() {
    return PeerRejections.find(voters, now().minus(begun).plusSeconds(5))
        .map(". "::concat)
        .orElse("");
  }

  private Duration now() {
    return run.clock().elapsed();
  }

  private String name() {
    return growth.add().name();
  }

  private String host() {
    return labelOf(growth.add().host());
  }
}
