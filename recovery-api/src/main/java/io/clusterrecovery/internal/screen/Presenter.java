package io.clusterrecovery.internal.screen;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.shared.plan.MasterNames;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Words each sentence of a screen before its lines are broken. The data behind the screen stays as
 * it is.
 *
 * @param words a front end's {@code Vocabulary}
 * @param shownAs see {@link ShownAs}
 * @param phrases the stored phrase of each known change on a host, with that which names the master
 */
public record Presenter(
    UnaryOperator<String> words,
    MasterNames masters,
    Map<String, String> shownAs,
    Map<String, String> phrases) {
  /** The words of a Java program, and of the prompt. */
  public static final UnaryOperator<String> JAVA = UnaryOperator.identity();

  public static Presenter of(UnaryOperator<String> words) {
    return new Presenter(
        requireNonNull(words, "words"), new MasterNames(Map.of()), Map.of(), Map.of());
  }

  /** {@return a presenter that also knows the names in these plans} */
  public Presenter knowing(List<Plan> plans) {
    Map<String, String> names = new HashMap<>(masters.byHost());
    names.putAll(MasterNames.in(plans).byHost());
    return new Presenter(words, new MasterNames(names), shownAs, phrases)
        .showing(Plans.byKey(plans, ShownAs.class, ShownAs::stored, ShownAs::shown))
        .knowingChanges(plans.stream().flatMap(plan -> plan.changes().stream()).toList());
  }

  /** {@return a presenter that also names the masters of these changes} */
  public Presenter knowingChanges(List<Change> changes) {
    Map<String, String> all = new HashMap<>(phrases);
    changes.stream()
        .filter(change -> masters.byHost().containsKey(change.on()))
        .forEach(change -> all.put(change.phrase(), masters.phrase(change)));
    return new Presenter(words, masters, shownAs, all);
  }

  /** {@return a presenter that also shows these texts in place of the stored ones} */
  public Presenter showing(Map<String, String> byStored) {
    Map<String, String> all = new HashMap<>(shownAs);
    all.putAll(byStored);
    return new Presenter(words, masters, all, phrases);
  }

  /** {@return whether this step has nothing to do on this cluster} */
  public boolean hides(String step) {
    return "".equals(shownAs.get(step));
  }

  List<RunbookPlan.Ahead> shownSteps(RunbookPlan plan) {
    return plan.steps().stream()
        .filter(ahead -> ahead.plan() != null || !hides(ahead.step()))
        .toList();
  }

  /** {@return whether a step with this outcome is left out of a screen} */
  public boolean hides(String step, Outcome outcome) {
    return hides(step) && outcome == Outcome.UNCHANGED;
  }

  /** {@return a step's name, a warning or a change, or the text that is shown in its place} */
  public String rename(String stored) {
    return hides(stored) ? stored : shownAs.getOrDefault(stored, stored);
  }

  public String word(String sentence) {
    String named = masters.nameFailures(masters.nameOf(sentence));
    for (Map.Entry<String, String> phrase : phrases.entrySet()) {
      if (named.contains(phrase.getKey())) {
        named =
            named.replaceAll(
                Pattern.quote(phrase.getKey()) + "(?![.:-]?\\w)",
                Matcher.quoteReplacement(phrase.getValue()));
      }
    }
    return words.apply(named);
  }

  public String wrap(String label, String sentence) {
    return Wrapped.of(label, word(sentence));
  }

  /** {@return the screen, ended by what remains to do} */
  public String addTasks(String screen, List<String> tasks) {
    return RemainingTasks.after(screen, tasks.stream().map(this::word).toList());
  }
}
