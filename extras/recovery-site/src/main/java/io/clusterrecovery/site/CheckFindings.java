package io.clusterrecovery.site;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.shared.LibraryConflicts;
import io.clusterrecovery.internal.shared.MasterNames;
import io.clusterrecovery.internal.shared.Refusals;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.RecoveryReadiness.Finding;
import io.clusterrecovery.site.internal.check.Scenario;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects the findings of one check. Equal ones become one. Thread-safe. */
final class CheckFindings {
  private final Map<Key, Set<Scenario>> found = new HashMap<>();
  private final Set<String> warnings = new TreeSet<>();

  private record Key(Answer answer, Refusal words) {}

  synchronized void add(Answer answer, Refusal words, Set<Scenario> scenarios) {
    if (words.code() == Code.INTERRUPTED) {
      throw new RefusedException(words, null);
    }
    found.computeIfAbsent(new Key(answer, words), any -> new HashSet<>()).addAll(scenarios);
  }

  void refuse(Refusal why, Set<Scenario> scenarios) {
    add(Answer.NOT_READY, why, scenarios);
  }

  synchronized void warn(String warning) {
    warnings.add(warning);
  }

  /** Adds the refusals of a look, or its failure. */
  void ask(Set<Scenario> scenarios, Supplier<List<Refusal>> look) {
    attempt(scenarios, look).ifPresent(all -> all.forEach(why -> refuse(why, scenarios)));
  }

  /**
   * {@return the result of a look} A recovery would meet the same failure, so that is a finding.
   */
  <T> Optional<T> attempt(Set<Scenario> scenarios, Supplier<T> look) {
    try {
      return Optional.of(LibraryConflicts.refusing(look));
    } catch (TimedOutException e) {
      refuse(
          new Refusal(
              e.code(),
              "The SDK has waited in vain for %s: %s".formatted(e.waitingFor(), e.found()),
              e.next()),
          scenarios);
    } catch (RecoveryException e) {
      Refusals.reasons(e).forEach(why -> refuse(why, scenarios));
    } catch (IllegalArgumentException e) {
      refuse(
          new Refusal(
              Code.SITE_INVALID,
              FailureText.of(e) + ".",
              "Correct the site file, or provide what it names."),
          scenarios);
    }
    return Optional.empty();
  }

  synchronized boolean hasObstacle() {
    return found.keySet().stream().anyMatch(key -> key.answer() == Answer.NOT_READY);
  }

  synchronized boolean hasObstacle(Set<Scenario> scenarios) {
    return covered(Answer.NOT_READY).containsAll(scenarios);
  }

  private Set<Scenario> covered(Answer answer) {
    return found.entrySet().stream()
        .filter(one -> one.getKey().answer() == answer)
        .flatMap(one -> one.getValue().stream())
        .collect(Collectors.toSet());
  }

  /**
   * {@return the findings, the widest first} An obstacle to a remedy that does not exist is none.
   */
  synchronized List<Finding> list(MasterNames names) {
    Set<Scenario> moot = covered(Answer.NO_REMEDY);
    return found.entrySet().stream()
        .filter(
            one ->
                one.getKey().answer() == Answer.NO_REMEDY
                    || one.getValue().isEmpty()
                    || !moot.containsAll(one.getValue()))
        .sorted(
            Comparator.comparing((Map.Entry<Key, Set<Scenario>> one) -> -one.getValue().size())
                .thenComparing(one -> one.getKey().words().found()))
        .map(
            one ->
                new Finding(
                    one.getKey().answer(), named(one.getKey().words(), names), one.getValue()))
        .toList();
  }

  private static Refusal named(Refusal words, MasterNames names) {
    return new Refusal(words.code(), names.nameFailures(words.found()), words.next());
  }

  synchronized List<String> warnings(MasterNames names) {
    return warnings.stream().map(names::nameFailures).toList();
  }
}
