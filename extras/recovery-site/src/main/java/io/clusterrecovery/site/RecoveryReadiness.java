package io.clusterrecovery.site;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.site.internal.check.CheckFindings;
import io.clusterrecovery.site.internal.check.ReadinessJson;
import io.clusterrecovery.site.internal.check.ReadinessText;
import io.clusterrecovery.site.internal.check.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Whether a cluster could be recovered from each disaster. {@link #toString()} is the screen of
 * {@code recover check}. It has findings, and no plan. Immutable.
 */
public final class RecoveryReadiness {
  private final Instant checkedAt;
  private final List<String> masters;
  private final List<Finding> findings;
  private final List<String> warnings;
  private final Optional<Duration> backupLoss;

  /** A disaster for which the check forecasts the recovery. */
  public enum Disaster {
    /** One master is lost, and the others keep quorum. */
    MASTER_LOST,
    /** Only one master is left, and is restored from its own data. */
    QUORUM_LOST_OWN_DATA,
    /** Only one master is left, and is restored from the newest backup. */
    QUORUM_LOST_BACKUP,
    /** No master is left, and the newest backup is restored on empty hosts. */
    ALL_LOST
  }

  /** The answer for one disaster. A later one outweighs an earlier one. */
  public enum Answer {
    /** The check has found no obstacle. */
    READY,
    /** Something that the recovery needs could not be tried, or has timed out twice. */
    NOT_PROVEN,
    /** The recovery would be refused or fail, or a host is down or denies the login. */
    NOT_READY,
    /** The SDK has no such recovery for this cluster. */
    NO_REMEDY
  }

  /** An obstacle, a thing that is not proven, or a missing remedy. Immutable. */
  public static final class Finding {
    private final Answer answer;
    private final Refusal words;
    private final Set<Scenario> scenarios;

    private Finding(CheckFindings.Listed found) {
      this.answer = found.answer();
      this.words = found.words();
      this.scenarios = Set.copyOf(found.scenarios());
    }

    /** {@return its kind; never {@code READY}} */
    public Answer answer() {
      return answer;
    }

    /** {@return the code with which a recovery would or could end} */
    public Code code() {
      return words.code();
    }

    /** {@return what was found} */
    public String found() {
      return words.found();
    }

    /** {@return the cure, or the way to a proof} */
    public String next() {
      return words.next();
    }

    /**
     * {@return whether it counts for that {@link RecoveryReadiness#answer}} What no check can prove
     * counts for none.
     */
    public boolean affects(Disaster disaster, String master) {
      return scenarios.contains(new Scenario(disaster, master));
    }

    @Override
    public String toString() {
      return answer + " " + words;
    }
  }

  RecoveryReadiness(
      Instant checkedAt,
      List<String> masters,
      List<CheckFindings.Listed> findings,
      List<String> warnings,
      Optional<Duration> backupLoss) {
    this.checkedAt = checkedAt;
    this.masters = masters;
    this.findings = findings.stream().map(Finding::new).toList();
    this.warnings = warnings;
    this.backupLoss = backupLoss;
  }

  /** {@return whether nothing is {@code NOT_READY}} */
  public boolean isReady() {
    return findings(Answer.NOT_READY).isEmpty();
  }

  /**
   * {@return the answer for a disaster}
   *
   * @param master the one that is lost, or the one that is left; any of them for {@code ALL_LOST}
   * @throws IllegalArgumentException if it is none of {@link #masters()}
   */
  public Answer answer(Disaster disaster, String master) {
    if (!masters.contains(master)) {
      throw new IllegalArgumentException(
          "'%s' is none of the masters %s".formatted(master, masters));
    }
    return findings.stream()
        .filter(one -> one.affects(disaster, master))
        .map(Finding::answer)
        .max(Comparator.naturalOrder())
        .orElse(Answer.READY);
  }

  /** {@return the masters that run etcd} */
  public List<String> masters() {
    return masters;
  }

  /** {@return all findings} */
  public List<Finding> findings() {
    return findings;
  }

  /** {@return the findings of one kind} */
  public List<Finding> findings(Answer answer) {
    return findings.stream().filter(one -> one.answer() == answer).toList();
  }

  /**
   * {@return the findings that an etcd may not start again, because something has changed since its
   * last start} They are {@code NOT_PROVEN}, and so do not change {@link #isReady}.
   */
  public List<Finding> unprovenStarts() {
    return findings(Answer.NOT_PROVEN).stream()
        .filter(one -> one.code() == Code.ETCD_CONFIG_UNSUPPORTED)
        .toList();
  }

  /** {@return what stops no recovery today, such as a certificate that ends soon} */
  public List<String> warnings() {
    return warnings;
  }

  /**
   * {@return the time whose changes a restore of the newest backup would lose; empty if unknown}
   */
  public Optional<Duration> backupLoss() {
    return backupLoss;
  }

  /** {@return when the check began} */
  public Instant checkedAt() {
    return checkedAt;
  }

  /** {@return a screen of at most 30 lines} */
  @Override
  public String toString() {
    return textIn(Presenter.JAVA);
  }

  /** {@return {@link #toString()} in other words, as {@link Diagnosis#textIn} takes them} */
  public String textIn(UnaryOperator<String> words) {
    return new ReadinessText(this, words).fit(ReadinessText.SCREEN);
  }

  /** {@return the screen with all findings} */
  public String details() {
    return detailsIn(Presenter.JAVA);
  }

  /** {@return {@link #details()} in other words} */
  public String detailsIn(UnaryOperator<String> words) {
    return new ReadinessText(this, words).fit(Integer.MAX_VALUE);
  }

  /** {@return the document that {@code recover check --json} prints, with advice as Java calls} */
  public String toJson() {
    return toJsonIn(Presenter.JAVA);
  }

  /** {@return {@link #toJson()} in other words, as {@link #textIn} takes them} */
  public String toJsonIn(UnaryOperator<String> words) {
    return Json.write(ReadinessJson.of(this, words));
  }
}
