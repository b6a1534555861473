package io.clusterrecovery.etcd.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.platform.OwnDataRules.Way;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnDataRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3.7.4  | isolated tool        | RESTORED        |
          3.4.23 | isolated tool        | RESTORED        |
          3.5.16 | isolated tool        | RESTORED        |
          3.7.4  | isolated             | FORCED          | To raise them in this run, give an etcdutl
          3.5.35 | isolated tool v2     | FORCED          | would drop the keys of etcd's v2 API
          3.7.4  | tool pod             | FORCED_IN_PLACE | first opens the new data in its place
          """)
  void way_table(String version, String has, Way way, String price) {
    OwnDataRules rules = rules(version, has);

    assertThat(rules.refusal(false)).isEmpty();
    assertThat(rules.way()).isEqualTo(way);
    assertThat(rules.price().isPresent()).isEqualTo(price != null);
    rules.price().ifPresent(text -> assertThat(text).contains(price));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3.3.10  | isolated tool    | only of 3.4 to 3.7          | copy of the database
          3.8.0   | isolated tool    | only of 3.4 to 3.7          | copy of the database
          unknown | isolated tool    | could not find out          | copy of the database
          3.7.4   | tool             | it cannot run               | copy of the database
          3.5.16  | isolated         | has no restore tool         | Give an etcdutl
          3.5.16  | isolated tool v2 | may leave former members    | copy of the database
          3.5.16  | tool pod         | may leave former members    | copy of the database
          """)
  void refusal_table(String version, String has, String found, String next) {
    Refusal refusal = rules(version, has).refusal(false).orElseThrow();

    assertThat(refusal.found()).contains(found);
    assertThat(refusal.next()).contains(next);
  }

  private static OwnDataRules rules(String version, String has) {
    return new OwnDataRules(
        "m0",
        Version.in(version),
        has.contains("isolated") ? Optional.empty() : Optional.of("it cannot run"),
        has.contains("tool"),
        has.contains("v2"),
        has.contains("pod"));
  }
}
