package io.clusterrecovery.drill.outages;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One way to break a lab.
 *
 * @param shows words that the first diagnosis must have
 * @param byHand what only a person can do after the first diagnosis; null to follow the screen
 * @param fromSnapshot whether the changes after the snapshot are lost
 * @param host the host that is diagnosed
 * @param verifying throws if the mended lab lacks something that only this outage demands
 * @param renewalTasks the beginnings of the tasks that {@code recover renew} leaves
 */
public record Outage(
    String name,
    Kind kind,
    Consumer<OutageLab> breaking,
    String shows,
    @Nullable Consumer<OutageLab> byHand,
    boolean fromSnapshot,
    String host,
    Consumer<OutageLab> verifying,
    List<String> renewalTasks) {

  /**
   * A lab. Each outage leaves its lab healthy, so the next one uses it too.
   *
   * @param backUp saves a snapshot in the lab's folder, and gives its name; an empty one for a
   *     backup in the site's store
   * @param optionalTasks the beginnings of true tasks whose subjects only some commands look at
   */
  public record Kind(
      int hosts,
      UnaryOperator<LabBuilder> setUp,
      boolean hasKubernetes,
      boolean hasPods,
      Function<OutageLab, String> backUp,
      List<String> optionalTasks) {
    Kind(int hosts, UnaryOperator<LabBuilder> setUp, boolean hasKubernetes, boolean hasPods) {
      this(hosts, setUp, hasKubernetes, hasPods, OutageLab::saveSnapshot, List.of());
    }

    public Lab boot() {
      return setUp
          .apply(
              Lab.builder()
                  .hosts(
                      IntStream.range(0, hosts)
                          .mapToObj(i -> "master-" + i)
                          .toArray(String[]::new)))
          .start();
    }
  }

  static Outage of(String name, Kind kind, String shows, Consumer<OutageLab> breaking) {
    return new Outage(name, kind, breaking, shows, null, false, "master-0", lab -> {}, List.of());
  }

  Outage mendedBy(Consumer<OutageLab> person) {
    return new Outage(
        name, kind, breaking, shows, person, fromSnapshot, host, verifying, renewalTasks);
  }

  Outage losingChanges() {
    return new Outage(name, kind, breaking, shows, byHand, true, host, verifying, renewalTasks);
  }

  Outage seenFrom(String other) {
    return new Outage(
        name, kind, breaking, shows, byHand, fromSnapshot, other, verifying, renewalTasks);
  }

  Outage verifiedBy(Consumer<OutageLab> check) {
    return new Outage(name, kind, breaking, shows, byHand, fromSnapshot, host, check, renewalTasks);
  }

  /** Adds to the tasks that a renewal must leave. */
  Outage leavingAfterRenewal(List<String> tasks) {
    List<String> all = Stream.concat(renewalTasks.stream(), tasks.stream()).toList();
    return new Outage(name, kind, breaking, shows, byHand, fromSnapshot, host, verifying, all);
  }
}
