package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Advised;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The lead of the survivor's own data over the snapshot.
 *
 * @param newer whether it is, if that is known
 * @param time from the newest change in the snapshot to the newest one of the survivor, if both can
 *     be read; negative if the snapshot is newer
 */
record OwnDataAge(Optional<Boolean> newer, Optional<Duration> time) {

  private static final String NOTHING = "nothing: the survivor's own data is not newer";

  /**
   * Decides by revisions, which count even where no object has a time, or else by time.
   *
   * @param ahead by how many revisions the survivor is ahead; empty if these cannot be compared
   */
  static OwnDataAge of(Optional<Long> ahead, Optional<Instant> snapshot, Optional<Instant> own) {
    Optional<Duration> time = snapshot.flatMap(from -> own.map(to -> Duration.between(from, to)));
    // Equal times leave changes open that have no time, such as those of plain keys.
    Optional<Boolean> later =
        time.filter(t -> !t.isZero()).map(t -> t.compareTo(Duration.ZERO) > 0);
    return new OwnDataAge(ahead.map(revisions -> revisions > 0).or(() -> later), time);
  }

  /**
   * Adds it to a plan.
   *
   * @param advisable tests the advice to restore the survivor's own data instead; it is asked only
   *     if that data is newer
   */
  void tell(BooleanSupplier advisable, Function<String, HazardEntry> hazard, Plan.Builder plan) {
    if (newer.isPresent() && !newer.get()) {
      RestoreLoss.tellNone(NOTHING, plan);
    } else if (newer.isPresent()) {
      time.ifPresent(t -> plan.fact(FactNames.LOSS, words(t) + " of changes"));
      String advice =
          "The survivor's own data is newer than the snapshot%s. To keep it, %s instead of %s."
              .formatted(
                  time.map(t -> " by " + words(t)).orElse(""),
                  Setting.USE_OWN_DATA,
                  Setting.SNAPSHOT);
      if (advisable.getAsBoolean()) {
        hazard.apply(advice).addTo(plan);
        plan.add(new Advised(Setting.OWN_DATA.name()));
      }
    }
  }

  /** In two units at most, since nobody decides by seconds. */
  private static String words(Duration time) {
    if (time.toDays() > 0) {
      return words(time.toDays(), "day", time.toHoursPart(), "hour");
    }
    return time.toMinutes() > 0
        ? words(time.toHours(), "hour", time.toMinutesPart(), "minute")
        : "less than a minute";
  }

  private static String words(long many, String large, long few, String small) {
    return (count(many, large) + " " + count(few, small)).strip();
  }

  private static String count(long number, String unit) {
    return number == 0 ? "" : "%s %s%s".formatted(number, unit, number == 1 ? "" : "s");
  }
}
