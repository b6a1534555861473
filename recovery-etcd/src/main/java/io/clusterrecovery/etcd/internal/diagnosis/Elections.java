package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The elections in one member's log. Times are ages, because the hosts' clocks may differ.
 *
 * <p>Four new leaders in the last five minutes are a fault. Elections before the last start of any
 * member do not count, so a recovery or a rolling restart raises no alarm.
 *
 * @param terms the age of each raft term that has got a leader
 * @param sinceStart the age of etcd's last start, if the log still has it
 */
record Elections(String host, Map<String, Duration> terms, Optional<Duration> sinceStart) {
  private static final Duration RECENT = Duration.ofMinutes(5);

  /**
   * As in the alert etcdHighNumberOfLeaderChanges (etcd's contrib/mixin), which looks further back.
   */
  private static final int TOO_MANY = 4;

  /**
   * From {@code node.run} in go.etcd.io/raft. A member that finds its leader again logs the same
   * term.
   */
  private static final Pattern ELECTED = Pattern.compile("elected leader \\w+ at term (\\d+)");

  static Elections of(String host, EtcdLog log, Instant now) {
    Map<String, Duration> terms = new HashMap<>();
    Optional<Duration> sinceStart = Optional.empty();
    for (var line : log.lines()) {
      Duration age = Duration.between(line.at(), now);
      Matcher elected = ELECTED.matcher(line.text());
      if (elected.find()) {
        terms.putIfAbsent(elected.group(1), age);
      } else if (line.text().contains("ready to serve client")) {
        sinceStart = Optional.of(age);
      }
    }
    return new Elections(host, terms, sinceStart);
  }

  /**
   * {@return the cause, if the leader keeps changing} Recoveries and restarts need elections, so
   * only those after the last start of any member count.
   */
  static Optional<Cause> unstableLeader(List<Elections> members) {
    Duration window =
        Collections.min(
            Stream.concat(
                    Stream.of(RECENT), members.stream().flatMap(one -> one.sinceStart().stream()))
                .toList());
    Map<String, Duration> terms = new HashMap<>();
    members.forEach(one ->
        one.terms()
            .forEach(
                (term, age) -> terms.merge(term, age, BinaryOperator.maxBy(Duration::compareTo))));
    List<Duration> ages =
        terms.values().stream()
            .filter(age -> !age.isNegative() && age.compareTo(window) < 0)
            .toList();
    if (ages.size() < TOO_MANY) {
      return Optional.empty();
    }
    return Optional.of(
        new Cause(
            Cause.Kind.UNSTABLE_LEADER,
            Collections.max(members, Comparator.comparingInt(one -> one.terms().size())).host(),
            "etcd has elected a leader %s times in the last five minutes, last %s s ago."
                .formatted(ages.size(), Collections.min(ages).toSeconds()),
            "Look for lost packets between the members, and for a busy disk or processor on each of them. Writes stall during each election. After a repair, this finding ends within five minutes.",
            List.of()));
  }
}
