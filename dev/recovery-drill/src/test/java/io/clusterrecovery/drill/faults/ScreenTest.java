package io.clusterrecovery.drill.faults;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScreenTest {
  private static final String TOP =
      """
      etcd on m0 lacks /etc/pki/etcd.key.

        master  etcd      API
        m0      crashing  waiting

      """;

  /** A tilde stands for the end of a line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          NAMED             | 1 | false | m0: etcd cannot open~  /etc/pki/etcd.key. You need no restore.
          UNNAMED           | 1 | false | Read its log.
                UNNAMED           | 1 | false | m0: etcd cannot open /etc/pki/etcd.key. Give it~a minute.
          UNNAMED           | 1 | false | m1: etcd cannot open /etc/pki/etcd.key
          UNNAMED           | 1 | false | m0: etcd cannot open /etc/pki/etcd.crt
          UNNAMED           | 1 | false | m0: kubelet cannot open /etc/pki/etcd.key. etcd's data is sound.
          UNNAMED           | 5 | false | m0: etcd cannot open /etc/pki/etcd.key
          CALLED_HEALTHY    | 0 | false | m0: etcd cannot open /etc/pki/etcd.key
          LOSES_DATA        | 1 | false | m0: etcd cannot open /etc/pki/etcd.key~~  recover run m0
          LOSES_DATA        | 1 | true  | ssh m0 sudo rm -rf \\~    /var/lib/etcd
          HARMLESS          | 0 | true  | Nothing is wrong.
          HARMLESS_REPORTED | 1 | true  | m0: etcd cannot open /etc/pki/etcd.key
          """)
  void judge_textBelowTheTable_decides(Verdict verdict, int status, boolean works, String below) {
    assertThat(
            new Screen(status, TOP + below.replace('~', '\n'))
                .judge(SampleMaster.fault("file-removed:/etc/pki/etcd.key"), "m0", works))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NAMED      | master-1: /pki/etcd/peer.crt has~  expired.
          NAMED      | /pki/etcd/peer.crt has expired.~~  member  host~  a       b~~Renew it on master-1.
          UNNAMED    | /pki/etcd/peer.crt has expired.~~Renew it.~~master-1 is slow.
          NAMED      | etcd fails on master-1.~~Expired: /pki/etcd/peer.crt
          UNNAMED    | master-1: /pki/etcd/server.crt has expired.
          UNNAMED    | master-1: /pki/etcd/peer.crt has expired. Give it a minute.
          UNNAMED    | master-0: /pki/etcd/peer.crt has expired.~  recover renew \\~    master-1
          LOSES_DATA | master-1: /pki/etcd/peer.crt has expired.~~  recover replace site.yaml master-1
          """)
  void judge_twoMasters_needsTheHostBesideTheClue(Verdict verdict, String below) {
    String text = "It is down.~~  part  master-0  master-1~  etcd  ok        ok~~" + below;
    assertThat(
            new Screen(1, text.replace('~', '\n'))
                .judge(
                    ProcedureTest.fault("renewal:etcd-peer:only-on-master-0"),
                    DataCopiesTest.COPIES,
                    false))
        .isEqualTo(verdict);
  }

  @Test
  void lacks_portWithoutItsCause_isNotEnough() {
    SingleFault blocked = SampleMaster.fault("port-blocked:6443");
    String silent = TOP + "m0: the API\n  server is silent on port 6443.";
    assertThat(new Screen(1, silent).lacks(blocked, "m0")).containsExactly("the broken thing");
    assertThat(new Screen(1, silent + " Open the firewall.").lacks(blocked, "m0")).isEmpty();
  }
}
