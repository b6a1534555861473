package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.site.internal.cluster.CallerSettings;
import io.clusterrecovery.site.internal.cluster.Hint;
import io.clusterrecovery.site.internal.cluster.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Adds the question about a {@link Hint} to a diagnosis. Pure functions. */
public record HintAdvice(Scope scope) {

  private static final Set<Advice.Action> RESTORES =
      Set.of(
          Advice.Action.RESTORE_OWN_DATA,
          Advice.Action.RESTORE_DATABASE_COPY,
          Advice.Action.RESTORE_SNAPSHOT);

  /** {@return the diagnosis with the question, and without the restores that would be refused} */
  public EtcdDiagnosis addTo(EtcdDiagnosis found) {
    Optional<LoneMasterAdvice> lone = LoneMasterAdvice.of(scope.hints());
    if (lone.isPresent()) {
      return lone.get().addTo(found);
    }
    boolean refused = scope.objection().isPresent();
    List<Advice> advice = new ArrayList<>(found.advice());
    advice.removeIf(one -> refused && RESTORES.contains(one.action()));
    long first = advice.stream().takeWhile(HintAdvice::comesFirst).count();
    advice.addAll((int) first, answers().keySet());
    return new EtcdDiagnosis(
        found.situation(),
        refused
            ? "This cluster may live on at %s. The rest is only about the known masters. %s"
                .formatted(scope.likeliest().orElseThrow(), found.summary())
            : found.summary(),
        found.members(),
        found.causes(),
        advice,
        found.snapshot());
  }

  private static boolean comesFirst(Advice advice) {
    return Set.of(
            Advice.Action.SWITCH_ON,
            Advice.Action.RESUME,
            Advice.Action.ABANDON,
            Advice.Action.ROLL_BACK)
        .contains(advice.action());
  }

  /** {@return each answer with its option of {@code recover diagnose}; none without a question} */
  Map<Advice, List<String>> answers() {
    Map<Advice, List<String>> answers = new LinkedHashMap<>();
    boolean open = scope.objection().isPresent();
    if (scope.likeliest().isEmpty() || !(open || scope.answering().isEmpty())) {
      return answers;
    }
    Hint hint = scope.likeliest().get();
    answers.put(
        choice(
            "Only if %s is a master of this cluster, and not of a copy or its original, name it with %s. The SDK may then change that host and its peers. To give it up instead, switch it off, and keep it off."
                .formatted(hint, Setting.OWN_HOST.quoting(hint.address()))),
        List.of(CallerSettings.OWN_HOST, hint.address()));
    if (open) {
      answers.put(
          choice(
              "If %s belongs to another cluster, say so with %s. Until then the SDK restores nothing, because that could make a second cluster."
                  .formatted(hint.name(), Setting.FOREIGN_HOST.quoting(hint.address()))),
          List.of(CallerSettings.FOREIGN_HOST, hint.address()));
    }
    return answers;
  }

  private static Advice choice(String text) {
    return new Advice(
        Advice.Action.CURE,
        text,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Advice.Need.CHOICE);
  }
}
