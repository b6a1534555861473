package io.clusterrecovery.drill.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataCopiesTest {
  /** Only the second master has the recent object. */
  static final DataCopies COPIES =
      new DataCopies(Map.of("master-0", Set.of("old"), "master-1", Set.of("old", "recent")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | false | This loses nothing.              | recover replace master-1 master-0
          true  | true  | This loses nothing.              | recover replace site.yaml master-1
          true  | true  | Let it join again.               | recover add site.yaml \\~    master-1
          false | true  | Let it join again.               | recover add site.yaml master-0 --keep-cluster-of master-1
          false | true  | To keep the~data of master-0:    | recover replace site.yaml master-1
          true  | false | To keep the data of master-0:    | recover replace site.yaml master-1
          true  | true  | Give up one. This loses nothing. | recover remove site.yaml master-1
          false | true  | Restore quorum.                  | recover run master-0 --own-data --survivor master-1
          false | true  | Restore quorum.                  | recover run site.yaml --own-data --lost master-0
          true  | true  | This keeps all that it has.      | recover run master-0 --own-data
          false | true  | Those writes are lost.           | recover run master-0 --own-data
          true  | true  | Restore it.                      | recover run site.yaml --snapshot FILE
          false | true  | This loses all later changes.    | recover run site.yaml --snapshot FILE
          true  | true  | Move it aside.                   | ssh master-1 sudo mv -T --backup=numbered /var/lib/etcd/member /root
          false | true  | Move it aside.                   | ssh master-0 sudo mv /var/lib/etcd/member /root
          false | false | Use 'recover add' for master-1.  | recover renew site.yaml
          """)
  void isLostBy_advice_dependsOnTheOnlyCopyAndOnWhatItSays(
      boolean lost, boolean mayChoose, String prose, String command) {
    assertThat(COPIES.isLostBy((prose + "~  " + command).replace('~', '\n'), mayChoose))
        .isEqualTo(lost);
  }
}
