package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.LogLine;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds a voter's reason for turning a new member away, which that member's own log lacks. */
public final class PeerRejections {
  /**
   * The words of server/embed/config_logging.go and rafthttp/http.go. A probe of a port ends with
   * EOF or a reset, and a look at its certificate brings none.
   */
  private static final Pattern REJECTED =
      Pattern.compile(
          "(?:rejected connection(?! on client)|cluster ID mismatch)(?!.*(?:EOF|connection reset|provide a certificate))");

  private PeerRejections() {}

  /**
   * {@return the newest reason that one of these hosts has logged within that time, as a clause}
   */
  public static Optional<String> find(List<RemoteHost> voters, Duration within) {
    return Concurrently.map(
            voters,
            host ->
                Reading.find(() -> QuickObservation.run(() -> read(host, within)))
                    .orNote("whether %s rejects the new member".formatted(labelOf(host))))
        .stream()
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<String> read(RemoteHost host, Duration within) {
    HostSurvey survey = HostSurvey.read(host, Optional.empty()).withAnyEtcd();
    return newest(
            RecentRuns.read(host, survey.of(Component.ETCD), Optional.empty()).log(),
            survey.now().minus(within))
        .map(line ->
            "Meanwhile, etcd on %s has logged \"%s\"".formatted(labelOf(host), line.message()));
  }

  static Optional<LogLine> newest(List<LogLine> log, Instant since) {
    return LogErrors.last(LogErrors.matching(LogErrors.between(log, since, Instant.MAX), REJECTED));
  }
}
