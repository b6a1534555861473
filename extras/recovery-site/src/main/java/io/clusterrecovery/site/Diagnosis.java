package io.clusterrecovery.site;

import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Ranking;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.diagnosis.AdviceCalls;
import io.clusterrecovery.site.internal.diagnosis.AdviceRemedies;
import io.clusterrecovery.site.internal.diagnosis.DiagnosisJson;
import io.clusterrecovery.site.internal.diagnosis.DiagnosisText;
import io.clusterrecovery.site.internal.diagnosis.LinkSummary;
import io.clusterrecovery.site.internal.diagnosis.SiteObserver;
import io.clusterrecovery.site.internal.remedy.Abandonment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The faults of a control plane, and the ways out. {@link #toString()} is the screen of {@code
 * recover diagnose}. A diagnosis is advice, never permission: each remedy checks for itself.
 */
public final class Diagnosis {
  private final SiteObserver.Seen seen;
  private final List<Master> fresh;
  private final AdviceRemedies remedies;
  private final Ranking ranking;
  private final EtcdDiagnosis found;
  private final LinkSummary chain;
  private final List<String> notes;
  private final List<String> unproven;

  Diagnosis(SiteObserver.Seen seen) {
    this(seen, List.of());
  }

  private Diagnosis(SiteObserver.Seen seen, List<Master> fresh) {
    this.seen = seen;
    this.fresh = fresh;
    this.remedies = seen.remedies();
    this.ranking = new Ranking(seen.found());
    this.found = ranking.diagnosis(remedies::withAccessOptions);
    this.chain = seen.chain();
    this.notes = seen.notes();
    this.unproven = seen.unproven();
  }

  boolean hasBackup() {
    return remedies.backup().isPresent();
  }

  boolean isBackupAheadOf(String host) {
    long own =
        members().stream()
            .filter(one -> one.name().equals(host))
            .mapToLong(one -> one.revision().orElse(0))
            .max()
            .orElse(0);
    return remedies.backup().filter(backup -> backup.revision() > own).isPresent();
  }

  /** {@return this diagnosis, whose Java names these masters where it needs new ones} */
  Diagnosis naming(List<Master> masters) {
    return new Diagnosis(seen, masters);
  }

  /** {@return the state of etcd as a whole} */
  public Situation situation() {
    return found.situation();
  }

  /** {@return the situation in words} */
  public String summary() {
    return found.summary();
  }

  /**
   * {@return the state of the control plane in a sentence; the summary if no Kubernetes was seen}
   */
  public String headline() {
    return chain.hasKubernetes()
        ? chain.headline(isHealthy(), situation(), found.causes(), ranking.firstCause())
        : summary();
  }

  /**
   * {@return each part that the control plane needs, host by host, and whether it is proven to
   * work}
   */
  public List<Link> links() {
    return chain.links();
  }

  /** {@return one entry for each host with a member} */
  public List<MemberHealth> members() {
    return found.members();
  }

  /** {@return the causes that no restore cures} */
  public List<Cause> causes() {
    return found.causes();
  }

  /**
   * {@return each known cure, and the remedies, in the order in which to take them; empty if
   * nothing is wrong} Of alternatives, the one that loses least comes first.
   */
  public List<Advice> advice() {
    return found.advice();
  }

  /**
   * {@return the proofs that were left out: each is a claim, with the reason in parentheses} They
   * do not change {@link #isHealthy}.
   */
  public List<String> unproven() {
    return unproven;
  }

  /**
   * {@return the observations that are no faults, such as a rotation of keys or a check that was
   * left out}
   */
  public List<String> notes() {
    return notes;
  }

  /** {@return whether etcd is healthy, each link is proven, and no cause was found} */
  public boolean isHealthy() {
    return situation() == Situation.HEALTHY && advice().isEmpty() && chain.isProven();
  }

  /**
   * For automation that lets the diagnosis choose, as {@code recover} does: returns the remedy of
   * the first advice. {@link ClusterDiagnoser.Builder#lost} gives the word that hosts are off. The
   * description must still be open.
   *
   * @return empty if that advice needs something from a person, or is a command on a host
   */
  public Optional<Remedy> remedy() {
    return advice().stream()
        .limit(1)
        .filter(first -> first.needs() == Advice.Need.NOTHING)
        .findFirst()
        .flatMap(first -> remedy(first, Advice.Need.NOTHING));
  }

  /**
   * {@return the remedy of an advice; empty if it needs a host or a snapshot, or is a command on a
   * host}
   *
   * @param given {@code WORD_THAT_OFF} vouches that the silent hosts and former members in the
   *     advice are off and stay off. {@code CHOICE} gives up the data that its text names
   * @throws IllegalArgumentException if the advice needs a word or a choice that is not given
   */
  public Optional<Remedy> remedy(Advice chosen, Advice.Need given) {
    Advice.Need needed = chosen.needs();
    if (needed != given && (needed == Advice.Need.WORD_THAT_OFF || needed == Advice.Need.CHOICE)) {
      throw new IllegalArgumentException(
          "this advice needs %s, not %s: %s".formatted(needed, given, chosen));
    }
    return remedyOf(chosen);
  }

  private Optional<Remedy> remedyOf(Advice advice) {
    Optional<Abandonment.Ending> ending = Abandonment.Ending.of(advice);
    return ending.isPresent()
        ? Optional.of(Remedy.ending(remedies.cluster(), wayOf(advice), ending.get()))
        : remedies.remedy(wayOf(advice), found);
  }

  private Prescription wayOf(Advice advice) {
    int place = advice().indexOf(advice);
    return place < 0 ? Prescription.ofCaller(advice) : ranking.ways().get(place);
  }

  /** {@return the command lines that follow an advice, for a POSIX shell on this machine} */
  public List<String> commands(Advice advice) {
    return remedies.commands(wayOf(advice), found).stream()
        .map(words -> String.join(" ", words))
        .toList();
  }

  @Override
  public String toString() {
    return textIn(Presenter.JAVA);
  }

  /**
   * {@return {@link #toString()} in other words}
   *
   * @param words gets each sentence before its lines are broken, and can put a front end's options
   *     in place of Java calls
   */
  public String textIn(UnaryOperator<String> words) {
    return screen(words, this::shellLines).text();
  }

  /** {@return the screen with all findings, also the errors of parts that only wait for another} */
  public String details() {
    return detailsIn(Presenter.JAVA);
  }

  /** {@return {@link #details()} in other words, as {@link #textIn} takes them} */
  public String detailsIn(UnaryOperator<String> words) {
    return screen(words, this::shellLines).details();
  }

  /**
   * {@return {@link #toString()} with each remedy in Java, for a {@link ClusterOperations} named
   * {@code cluster}}
   */
  public String textForPrompt() {
    AdviceCalls calls = new AdviceCalls(remedies, found, fresh);
    return screen(
            Presenter.JAVA,
            advice -> calls.linesOf(wayOf(advice)).orElseGet(() -> shellLines(advice)))
        .text();
  }

  private List<String> shellLines(Advice advice) {
    return remedies.commands(wayOf(advice), found).stream().map(DiagnosisText::command).toList();
  }

  private DiagnosisText screen(
      UnaryOperator<String> words, Function<Advice, List<String>> commands) {
    Cluster cluster = remedies.cluster();
    // The reader of the site file has shown its warnings.
    List<String> news =
        notes.stream()
            .filter(note ->
                !cluster.warnings().contains(note)
                    || cluster.outdatedWarning().equals(Optional.of(note)))
            .toList();
    return new DiagnosisText(
        headline(),
        found,
        ranking.consequences(),
        chain,
        news,
        // These say whose a host is, which no advice can be followed without.
        note ->
            situation() == Situation.TWO_CLUSTERS
                || cluster.warnings().contains(note)
                || cluster.scope().warnings().contains(note),
        isHealthy() ? unproven : List.of(),
        commands,
        new Presenter(words, cluster.masterNames(), Map.of(), Map.of()));
  }

  /**
   * {@return the document that {@code recover diagnose --json} prints, with advice as Java calls}
   */
  public String toJson() {
    return toJsonIn(Presenter.JAVA);
  }

  /** {@return {@link #toJson()} in other words, as {@link #textIn} takes them} */
  public String toJsonIn(UnaryOperator<String> words) {
    return Json.write(DiagnosisJson.of(this, words));
  }
}
