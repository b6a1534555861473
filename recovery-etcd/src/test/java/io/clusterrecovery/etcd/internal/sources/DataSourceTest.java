package io.clusterrecovery.etcd.internal.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.storage.LogPosition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataSourceTest {
  /** A source is its kind, raft index and revision. The better one stands first. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SNAPSHOT 60 47      | OWN_DATA 10 6       | true
          BACKUP 0 47         | OWN_DATA 10 6       | true
          DATABASE_COPY 60 47 | OWN_DATA 10 6       | true
          DATABASE_COPY 60 47 | SNAPSHOT 50 40      | true
          OWN_DATA 60 47      | SNAPSHOT 60 47      | false
          OWN_DATA 60 47      | DATABASE_COPY 62 47 | false
          SNAPSHOT 60 47      | DATABASE_COPY 60 47 | false
          # The log of the own data has what its database lacks.
          OWN_DATA 61 40      | DATABASE_COPY 60 47 | false
          OWN_DATA 61 40      | OWN_DATA 60 47      | false
          # A restore has bumped the revision, and has begun a new log.
          OWN_DATA 5 1000047  | SNAPSHOT 60 47      | true
          # So a member that returns after it has the higher index.
          OWN_DATA 5 1000047  | OWN_DATA 60 47      | true
          # With term and index of the last entry, the commit index does not count.
          OWN_DATA 60 47 2 62 | OWN_DATA 60 47 2 61 | true
          OWN_DATA 59 46 2 62 | OWN_DATA 60 47 2 61 | true
          OWN_DATA 60 47 3 61 | OWN_DATA 60 47 2 70 | true
          OWN_DATA 60 47 2 61 | OWN_DATA 59 46 2 61 | false
          """)
  void rank_table(String first, String second, boolean ahead) {
    DataSource better = source(first);
    DataSource worse = source(second);

    assertThat(DataSource.rank(List.of(worse, better))).containsExactly(better, worse);
    assertThat(better.isAheadOf(worse)).isEqualTo(ahead);
    assertThat(worse.isAheadOf(better)).isFalse();
  }

  private static DataSource source(String text) {
    String[] words = text.split(" ", -1);
    return new DataSource(
        DataSource.Kind.valueOf(words[0]),
        "",
        Long.parseLong(words[1]),
        Long.parseLong(words[2]),
        words.length == 3
            ? Optional.empty()
            : Optional.of(new LogPosition(Long.parseLong(words[3]), Long.parseLong(words[4]))));
  }
}
