package io.clusterrecovery.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Times are in seconds; the process runs from 0 to 10. */
class OwnTimeTest {
  private static final int SYN = 2;
  private static final int ACK = 16;
  private static final int FIN = 1;

  private final List<WirePacket> packets = new ArrayList<>();

  @Test
  void nothingSaid_isAllOwn() {
    assertThat(own()).isEqualTo(10);
  }

  @Test
  void fromQuestionToTheLastPartOfTheAnswer_isWaited() {
    say(2, "a", true, 100);
    say(3, "a", false, 50);
    say(5, "a", false, 50);

    assertThat(own()).isCloseTo(7, within(0.01));
  }

  @Test
  void twoAtTheSameTime_countOnce() {
    say(2, "a", true, 100);
    say(3, "b", true, 100);
    say(4, "a", false, 50);
    say(6, "b", false, 50);

    assertThat(own()).isCloseTo(6, within(0.01));
  }

  @Test
  void betweenEqualQuestions_isWaited_butNotBeforeAnother() {
    say(1, "a", true, 100);
    say(1, "a", false, 50);
    say(4, "a", true, 100);
    say(4, "a", false, 60);
    say(6, "a", true, 300);
    say(6, "a", false, 60);

    assertThat(own()).isCloseTo(1 + 2 + 4, within(0.01));
  }

  @Test
  void deadHost_isWaitedForUntilNoMoreTriesCome() {
    connect(1, "dead");
    connect(2, "dead");
    connect(4, "dead");

    assertThat(own()).isCloseTo(10 - 5, within(0.01));
  }

  @Test
  void idleConnectionThatItsServerEnds_isNotWaited() {
    say(1, "a", true, 100);
    say(1, "a", false, 50);
    say(6, "a", false, 24);
    packets.add(new WirePacket(6.001, "client-a", "a:22", false, 0, FIN | ACK));

    assertThat(own()).isCloseTo(10, within(0.01));
  }

  @Test
  void balancerThatTriesItsTargets_doesNotCount() {
    packets.add(new WirePacket(1, "balancer", "a:6443", true, 0, SYN));
    packets.add(new WirePacket(3, "balancer", "a:6443", false, 0, SYN | ACK));

    assertThat(own()).isEqualTo(10);
  }

  private void say(double at, String server, boolean asking, int bytes) {
    packets.add(new WirePacket(at, "client-" + server, server + ":22", asking, bytes, ACK));
  }

  private void connect(double at, String server) {
    packets.add(new WirePacket(at, "client-" + server, server + ":22", true, 0, SYN));
  }

  private double own() {
    packets.sort(Comparator.comparingDouble(WirePacket::at));
    return OwnTime.of(packets, 0, 10);
  }
}
