package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.shared.failure.LibraryConflicts;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.MasterNames;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the findings of one check. Equal ones become one. Thread-safe. */
public final class CheckFindings {
  /** The codes with which a planner refuses a server that has not answered. */
  private static final Set<Code> UNANSWERED =
      Set.of(
          Code.WAIT_TIMED_OUT,
          Code.HOST_UNREACHABLE,
          Code.JUMP_HOST_UNREACHABLE,
          Code.CONNECTION_LOST,
          Code.ETCD_UNREACHABLE,
          Code.MEMBERSHIP_UNHEALTHY,
          Code.QUORUM_UNKNOWN,
          Code.API_UNREACHABLE,
          Code.CLOUD_UNREACHABLE);

  /** The codes that a member that is down causes in the plans of all masters. */
  private static final Set<Code> SYMPTOMS =
      Set.of(
          Code.WAIT_TIMED_OUT,
          Code.HOST_UNREACHABLE,
          Code.ETCD_UNREACHABLE,
          Code.ETCD_ACCESS_DENIED,
          Code.MEMBERSHIP_UNHEALTHY);

  private final Map<Key, Set<Scenario>> found = new HashMap<>();
  private final Set<String> warnings = new TreeSet<>();

  /** A finding, with the cells of the table that it counts for. */
  public record Listed(Answer answer, Refusal words, Set<Scenario> scenarios) {}

  private record Key(Answer answer, Refusal words) {
    boolean isUnanswered() {
      return answer == Answer.NOT_READY && UNANSWERED.contains(words.code());
    }
  }

  public synchronized void add(Answer answer, Refusal words, Set<Scenario> scenarios) {
    if (words.code() == Code.INTERRUPTED) {
      throw new RefusedException(words, null);
    }
    found.computeIfAbsent(new Key(answer, words), any -> new HashSet<>()).addAll(scenarios);
  }

  public void refuse(Refusal why, Set<Scenario> scenarios) {
    add(Answer.NOT_READY, why, scenarios);
  }

  public synchronized void warn(String warning) {
    warnings.add(warning);
  }

  /** Adds the refusals of a look, or its failure. */
  public void ask(Set<Scenario> scenarios, Supplier<List<Refusal>> look) {
    attempt(scenarios, look, (all, own) -> all.forEach(why -> own.refuse(why, scenarios)));
  }

  /**
   * {@return the result of a look} A recovery would meet the same failure, so that is a finding.
   */
  <T> Optional<T> attempt(Set<Scenario> scenarios, Supplier<T> look) {
    return attempt(scenarios, look, (result, own) -> {});
  }

  /**
   * Likewise. If a time-out has spoiled the look, it is made once more. What still has no answer
   * then is not proven.
   *
   * @param judge adds the findings of a result to those of its try
   */
  public <T> Optional<T> attempt(
      Set<Scenario> scenarios, Supplier<T> look, BiConsumer<T, CheckFindings> judge) {
    Try<T> last = Try.of(scenarios, look, judge);
    if (last.late()) {
      CheckFindings first = last.findings();
      QuickObservation.giveSecondChance();
      last = Try.of(scenarios, look, judge);
      if (last.late()) {
        first.found.keySet().removeIf(Key::isUnanswered);
        addAll(first, true);
      }
    }
    addAll(last.findings(), last.late());
    return last.result();
  }

  private record Try<T>(Optional<T> result, CheckFindings findings, boolean late) {
    static <T> Try<T> of(
        Set<Scenario> scenarios, Supplier<T> look, BiConsumer<T, CheckFindings> judge) {
      CheckFindings own = new CheckFindings();
      TimeOuts timeOuts = new TimeOuts();
      Optional<T> result =
          timeOuts.watch(
              () -> UnreadNotes.collectWithInner(own::warn, () -> own.catching(scenarios, look)));
      result.ifPresent(seen -> judge.accept(seen, own));
      return new Try<>(
          result, own, (timeOuts.wereSeen() || own.has(Code.WAIT_TIMED_OUT)) && own.hasObstacle());
    }
  }

  private void addAll(CheckFindings other, boolean late) {
    synchronized (other) {
      other.warnings.forEach(this::warn);
      other.found.forEach((key, scenarios) -> {
        if (late && key.isUnanswered()) {
          addLate(key.words().found(), scenarios);
        } else {
          add(key.answer(), key.words(), scenarios);
        }
      });
    }
  }

  private void addLate(String seen, Set<Scenario> scenarios) {
    add(
        Answer.NOT_PROVEN,
        new Refusal(
            Code.WAIT_TIMED_OUT,
            seen,
            "Both tries have timed out, which proves no fault. Look at load and firewalls, and check again."),
        scenarios);
  }

  /**
   * Adds the reason why a master is down. It replaces each finding that only says that this master
   * does not answer, and takes its cells.
   */
  synchronized void explain(ClusterHost down, Refusal why, Set<Scenario> scenarios) {
    Pattern named = HostMentions.of(List.of(down.name(), down.master().address()));
    Set<Scenario> spoiled = new HashSet<>(scenarios);
    for (Key key : List.copyOf(found.keySet())) {
      if (SYMPTOMS.contains(key.words().code()) && named.matcher(key.words().found()).find()) {
        spoiled.addAll(found.remove(key));
      }
    }
    refuse(why, spoiled);
  }

  private <T> Optional<T> catching(Set<Scenario> scenarios, Supplier<T> look) {
    try {
      return Optional.of(LibraryConflicts.refusing(look));
    } catch (TimedOutException e) {

      refuse(
          new Refusal(
              e.code(),
              "The SDK has waited in vain for %s (%s).".formatted(e.waitingFor(), e.found()),
              e.next()),
          scenarios);
    } catch (RecoveryException e) {
      TimeOuts.reportIfOne(e);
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

  public synchronized boolean hasObstacle() {
    return found.keySet().stream().anyMatch(key -> key.answer() == Answer.NOT_READY);
  }

  synchronized boolean hasObstacle(Set<Scenario> scenarios) {
    return covered(Answer.NOT_READY).containsAll(scenarios);
  }

  /** {@return a finding with one of these codes that counts for all these cells} */
  synchronized Optional<Refusal> find(Set<Scenario> scenarios, Answer answer, Code... codes) {
    return found.entrySet().stream()
        .filter(one -> one.getKey().answer() == answer && one.getValue().containsAll(scenarios))
        .map(one -> one.getKey().words())
        .filter(words -> List.of(codes).contains(words.code()))
        .min(Comparator.comparing(Refusal::found));
  }

  synchronized boolean has(Code code) {
    return found.keySet().stream().anyMatch(key -> key.words().code() == code);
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
  public synchronized List<Listed> list(MasterNames names) {
    Set<Scenario> moot = covered(Answer.NO_REMEDY);
    return found.entrySet().stream()
        .filter(one ->
            one.getKey().answer() == Answer.NO_REMEDY
                || one.getValue().isEmpty()
                || !moot.containsAll(one.getValue()))
        .sorted(
            Comparator.comparingInt((Map.Entry<Key, Set<Scenario>> one) -> -one.getValue().size())
                .thenComparing(one -> one.getKey().words().found()))
        .map(one ->
            new Listed(one.getKey().answer(), named(one.getKey().words(), names), one.getValue()))
        .toList();
  }

  private static Refusal named(Refusal words, MasterNames names) {
    return new Refusal(words.code(), names.nameFailures(words.found()), words.next());
  }

  public synchronized List<String> warnings(MasterNames names) {
    return warnings.stream().map(names::nameFailures).toList();
  }
}
