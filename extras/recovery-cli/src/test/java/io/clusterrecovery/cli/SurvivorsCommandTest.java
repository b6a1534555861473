package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.SurvivorAdvice;
import io.clusterrecovery.etcd.SurvivorOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SurvivorsCommandTest {
  private static final Instant NEWEST = Instant.parse("2026-11-23T01:02:03Z");

  @Test
  void facts_longSentences_fitAScreenOf80Columns() {
    SurvivorAdvice advice =
        new SurvivorAdvice(
            Optional.of("master-0"),
            List.of(option("master-0", "voter", 0), option("snapshot", "/backup/snapshot.db", 40)),
            List.of(
                "master-0 has the highest known commit index of all voters: 123456.",
                "The SDK read the files of master-0, because its etcd does not answer. When that"
                    + " etcd starts, it may still apply entries from its log."));

    assertThat(SurvivorsCommand.facts(advice).toString())
        .isEqualToNormalizingNewlines(
            """
            recommended      master-0
            reasons          master-0 has the highest known commit index of all voters:
                               123456.
                             The SDK read the files of master-0, because its etcd does not
                               answer. When that etcd starts, it may still apply entries
                               from its log.
            choices          master-0 (voter): raft index 123456, revision 98765, newest
                               time 2026-11-23T01:02:03Z; no other choice is newer
                             snapshot (/backup/snapshot.db): raft index 123456, revision
                               98765, newest time 2026-11-23T01:02:03Z; would lose 40
                               revisions, 40 s\
            """)
        .satisfies(text -> assertThat(text.lines()).allMatch(line -> line.length() <= 80));
  }

  private static SurvivorOption option(String name, String what, long lost) {
    Optional<Duration> time = Optional.of(Duration.ofSeconds(lost));
    return new SurvivorOption(name, what, 123456, 98765, Optional.of(NEWEST), lost, time);
  }
}
