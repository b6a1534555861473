package io.clusterrecovery.drill.outages;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One way to break a lab.
 *
 * @param shows words that the first diagnosis must have
 * @param byHand what only a person can do after the first diagnosis; null to follow the screen
 * @param fromSnapshot whether the changes after the snapshot are lost
 * @param host the host that is diagnosed
 */
record Outage(
    String name,
    Kind kind,
    Consumer<OutageLab> breaking,
    String shows,
    @Nullable Consumer<OutageLab> byHand,
    boolean fromSnapshot,
    String host) {

  /** The labs. Each outage leaves its lab healthy, so the next one uses it too. */
  enum Kind {
    ETCD(3, lab -> lab.etcd(LabBuilder.ETCD_VERSION)),
    ETCD_ALONE(1, lab -> lab.etcd(LabBuilder.ETCD_VERSION)),
    SYSTEMD(3, lab -> lab.kubernetes(true)),
    KUBEADM(3, lab -> lab.kubeadm(true)),
    KUBEADM_ALONE(1, lab -> lab.kubeadm(true).aws(false));

    private final int hosts;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final UnaryOperator<LabBuilder> setUp;

    Kind(int hosts, UnaryOperator<LabBuilder> setUp) {
      this.hosts = hosts;
      this.setUp = setUp;
    }

    Lab boot() {
      return setUp
          .apply(
              Lab.builder()
                  .hosts(
                      IntStream.range(0, hosts)
                          .mapToObj(i -> "master-" + i)
                          .toArray(String[]::new)))
          .start();
    }

    boolean hasKubernetes() {
      return this != ETCD && this != ETCD_ALONE;
    }

    boolean hasPods() {
      return this == KUBEADM || this == KUBEADM_ALONE;
    }
  }

  static Outage of(String name, Kind kind, String shows, Consumer<OutageLab> breaking) {
    return new Outage(name, kind, breaking, shows, null, false, "master-0");
  }

  Outage mendedBy(Consumer<OutageLab> person) {
    return new Outage(name, kind, breaking, shows, person, fromSnapshot, host);
  }

  Outage losingChanges() {
    return new Outage(name, kind, breaking, shows, byHand, true, host);
  }

  Outage seenFrom(String other) {
    return new Outage(name, kind, breaking, shows, byHand, fromSnapshot, other);
  }
}
