package io.clusterrecovery.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeSentenceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          add as learner | m3 | absent | learner | add m3 as learner
              stop etcd | m0 | as it is | stopped | stop etcd on m0
          start etcd | m0 | stopped | a cluster of one | start etcd on m0; afterwards: a cluster of one
          point record | a.test A | 10.0.0.2 | 10.0.0.5 | point the record a.test A to 10.0.0.5 (before: 10.0.0.2)
          create record | a.test A | absent | 10.0.0.5 | create the record a.test A with 10.0.0.5
          delete record | a.test A | 10.0.0.2 | absent | delete the record a.test A (before: 10.0.0.2)
          register target | 10.0.0.5 | absent | registered | register the target 10.0.0.5
          remove the failed member | m1 | member 8e9e | no member | remove the failed member m1 (before: member 8e9e)
          move the old data aside | m0 | /a | /b | move the old data aside on m0 from /a to /b
          copy the snapshot | m0 | not there | /s.db | copy the snapshot on m0 to /s.db
          delete the node m1 | m1 | there | gone | delete the node m1
          set the mode | m0 | off | on | set the mode on m0; afterwards: on
          """)
  void of_change_readsAsASentenceWithItsNewValue(
      String what, String on, String from, String to, String sentence) {
    assertThat(ChangeSentence.of(Change.of("id", what, on, from, to))).isEqualTo(sentence);
  }
}
