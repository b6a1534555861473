package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.internal.shared.host.RunAge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds members whose start would bring a second cluster to life: pure functions of what was seen.
 */
public final class StartRules {
  private StartRules() {}

  /**
   * {@return the refusal to restart members, unless each one serves already or all other sides are
   * dispensable beside its own} A fenced member does not start.
   */
  public static Optional<Refusal> ofRestart(List<String> restarted, List<MemberHistory> all) {
    List<Side> sides = Histories.sides(all);
    List<String> contested =
        sides.stream()
            .filter(side ->
                sides.stream()
                    .anyMatch(
                        other -> !other.equals(side) && other.whyDispensableBeside(side).isEmpty()))
            .flatMap(side -> side.members().stream())
            .filter(one -> !one.serves() && !one.isFenced())
            .map(MemberHistory::name)
            .filter(restarted::contains)
            .toList();
    return contested.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.TWO_CLUSTERS,
                "%s A restart of %s could let both take writes."
                    .formatted(HistoryRules.describe(sides), MemberName.inWords(contested)),
                "Give one cluster up first; 'recover diagnose' shows the way for each."));
  }

  /**
   * {@return the members that a rollback must not start, each with the reason after its name}
   *
   * @param starting the members that it would start. Of several clusters, that of the first starts
   * @param all the data on the hosts, as the rollback leaves it
   */
  public static Map<String, String> ofRollback(
      RunId undone, List<String> starting, List<MemberHistory> all) {
    List<MemberHistory> after =
        all.stream().map(one -> starting.contains(one.name()) ? one.unfenced() : one).toList();
    Map<String, PastRestore> superseded =
        superseded(after.stream().filter(one -> !wasGivenUpBefore(undone, one)).toList());
    List<MemberHistory> free =
        after.stream().filter(one -> !one.isFenced() && !starting.contains(one.name())).toList();
    List<MemberHistory> alive =
        new ArrayList<>(
            free.stream()
                .filter(one -> one.serves() || (one.isCurrent() && !one.isStopped()))
                .toList());
    Map<String, String> kept = new TreeMap<>();
    for (MemberHistory one :
        starting.stream()
            .flatMap(name -> after.stream().filter(each -> each.name().equals(name)))
            .toList()) {
      Optional<MemberHistory> rival =
          alive.stream()
                  .anyMatch(other -> other.lists(one) && !Histories.areApart(one, other, after))
              ? Optional.empty()
              : alive.stream()
                  .filter(other ->
                      Histories.areApart(one, other, after)
                          || (other.serves() && !other.lists(one) && !one.members().isEmpty()))
                  .findFirst();
      PastRestore restore = superseded.get(one.name());
      if (restore != null) {
        kept.put(one.name(), "has data from before the restore of run " + restore.record().run());
      } else if (rival.isPresent()) {
        kept.put(one.name(), "has data of another cluster than that on " + rival.get().name());
      } else if (!one.members().isEmpty()) {
        alive.add(one);
      }
    }
    return kept;
  }

  /**
   * {@return the members whose cluster a recorded restore has replaced, with that restore} A
   * restore from own data keeps the cluster's id, so a member also counts if that cluster does not
   * list it.
   */
  public static Map<String, PastRestore> superseded(List<MemberHistory> all) {
    Map<String, PastRestore> superseded = new TreeMap<>();
    for (MemberHistory old : all) {
      all.stream()
          .filter(one -> !one.equals(old) && (!one.lists(old) || Histories.areApart(one, old, all)))
          .flatMap(one -> new Side(List.of(one)).superseding(new Side(List.of(old))).stream())
          .forEach(past -> superseded.put(old.name(), past));
    }
    return superseded;
  }

  /**
   * {@return whether a host stays fenced, and has only restores from before a run} That run has
   * then worked on the cluster that was kept instead.
   */
  private static boolean wasGivenUpBefore(RunId run, MemberHistory one) {
    return one.isFenced()
        && one.restores().stream()
            .allMatch(past -> RunAge.isOlder(past.record().run(), run.value()));
  }
}
