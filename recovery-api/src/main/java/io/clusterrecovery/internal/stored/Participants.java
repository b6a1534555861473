package io.clusterrecovery.internal.stored;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunbookPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The masters of a recovery, as facts of its first step. So they are shown and are part of the
 * fingerprint, though the steps that use the new ones are planned later.
 *
 * <p>A resumed run compares these facts with those in its journal, so their words never change.
 */
public final class Participants {
  public static final String SURVIVOR = "surviving master";
  public static final String NEW = "new master";
  public static final String LOST = "lost master";
  private static final String AT = " at ";

  private Participants() {}

  /** {@return the facts} The order of new masters counts, because it decides their DNS names. */
  public static List<Fact> of(List<Master> survivors, List<Master> lost, List<Master> fresh) {
    List<Fact> facts = new ArrayList<>();
    survivors.forEach(master -> facts.add(new Fact(SURVIVOR, text(master))));
    lost.stream()
        .map(Participants::text)
        .sorted()
        .forEachOrdered(master -> facts.add(new Fact(LOST, master)));
    fresh.forEach(master -> facts.add(new Fact(NEW, text(master))));
    return facts;
  }

  /**
   * {@return the new masters for a screen, which may also say that a host of the same name is off}
   */
  public static List<String> joining(Plan plan) {
    return plan.values(NEW).stream()
        .map(master ->
            plan.values(LOST).stream().map(Participants::name).anyMatch(name(master)::equals)
                ? "a new host as " + master
                : master)
        .toList();
  }

  private static String name(String master) {
    return master.split(AT, 2)[0];
  }

  /** {@return the masters in the facts of this name} */
  public static List<Master> masters(RunbookPlan whole, String fact) {
    return whole.plans().stream()
        .flatMap(plan -> plan.values(fact).stream())
        .filter(text -> text.contains(AT))
        .map(text -> new Master(name(text), text.substring(text.lastIndexOf(AT) + AT.length())))
        .distinct()
        .toList();
  }

  public static List<Fact> in(Plan plan) {
    return plan.facts().stream()
        .filter(fact -> List.of(SURVIVOR, LOST, NEW).contains(fact.name()))
        .toList();
  }

  /**
   * {@return the new masters whose addresses no other step of the accepted plan names} Plans of
   * earlier releases have them only in the steps for DNS and the load balancer.
   */
  public static List<String> notCovered(RunbookPlan accepted, String step, Plan now) {
    List<String> covered =
        accepted.steps().stream()
            .filter(ahead -> !ahead.step().equals(step))
            .flatMap(ahead -> Stream.ofNullable(ahead.plan()))
            .flatMap(plan ->
                Stream.concat(
                    plan.facts().stream().map(Fact::value),
                    plan.changes().stream().flatMap(change -> Stream.of(change.on(), change.to()))))
            .toList();
    return now.values(NEW).stream()
        .filter(master -> covered.stream().noneMatch(address(master).asPredicate()))
        .toList();
  }

  private static Pattern address(String master) {
    String address = master.substring(master.lastIndexOf(AT) + AT.length());
    return Pattern.compile("(?<![\\w.:-])" + Pattern.quote(address) + "(?![\\w.-])");
  }

  private static String text(Master master) {
    return master.name() + AT + master.address();
  }
}
