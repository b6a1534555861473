package io.clusterrecovery.site.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Advice;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceAdviceTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sound data              | RESTORE_OWN_DATA      | m0 | NOTHING  | true  | false | OWN_DATA
          damaged log             | RESTORE_DATABASE_COPY | m0 | NOTHING  | true  | false | DATABASE_COPY
          another host is ahead   | RESTORE_OWN_DATA      | m1 | NOTHING  | true  | false | refused
          a rival backup          | RESTORE_OWN_DATA      | m0 | CHOICE   | true  | false | refused
          no usable data          | RESTORE_SNAPSHOT      | m0 | SNAPSHOT | true  | false | refused
          only snapshots          | RESTORE_SNAPSHOT      | m0 | SNAPSHOT | false | false | FRESH_SNAPSHOT
          and the backup is newer | RESTORE_SNAPSHOT      | m0 | SNAPSHOT | false | true  | refused
          no restore is advised   | START                 | m1 | NOTHING  | true  | false | OWN_DATA
          """)
  void choose(
      String what,
      Advice.Action action,
      String host,
      Advice.Need needs,
      boolean ownData,
      boolean backupAhead,
      String expected) {
    Advice advice =
        new Advice(action, what, List.of(host), List.of(), List.of(), List.of(), List.of(), needs);
    String chosen;
    try {
      chosen =
          SourceAdvice.choose("m0", new SourceAdvice.Seen(List.of(advice), ownData, backupAhead))
              .name();
    } catch (RefusedException e) {
      assertThat(e).hasMessageContaining(what);
      chosen = "refused";
    }

    assertThat(chosen).isEqualTo(expected);
  }
}
