package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.site.internal.cluster.CallerSettings;
import io.clusterrecovery.site.internal.cluster.Hint;
import io.clusterrecovery.site.internal.cluster.Scope;
import java.util.List;
import java.util.Optional;

/** The findings about the hosts outside the scope, each a {@link Hint}. Pure functions. */
record HintQuestions(Scope scope) {
  /** {@return the question about the likeliest host, if the answer matters} */
  List<Finding> find(Findings known) {
    Optional<LoneMasterRules> lone = LoneMasterRules.of(scope.hints());
    if (lone.isPresent()) {
      return List.of(lone.get().find(known));
    }
    boolean open = scope.objection().isPresent();
    Optional<Hint> asked =
        open || scope.answering().isEmpty()
            ? scope.likeliest()
            : scope.hints().stream()
                .filter(one -> one.data().likeMaster() && one.data().serving().isPresent())
                .findFirst();
    if (asked.isEmpty()) {
      return List.of();
    }
    Hint hint = asked.get();
    Advice own =
        hint.chooseNamesake()
            .map(text -> cure(text, List.of()))
            .orElse(
                answer(
                    "Only if %s is a master of this cluster, and not of a copy or its original, name it with %s. The SDK may then change that host and its peers. To give it up instead, switch it off, and keep it off."
                        .formatted(hint, Setting.OWN_HOST.quoting(hint.address())),
                    CallerSettings.OWN_HOST,
                    hint));
    if (!open) {
      return List.of(Finding.of(Rank.QUESTION, List.of(), List.of(own)));
    }
    Advice foreign =
        answer(
            "If %s belongs to another cluster, say so with %s. Until then the SDK restores nothing, because that could make a second cluster."
                .formatted(hint.name(), Setting.FOREIGN_HOST.quoting(hint.address())),
            CallerSettings.FOREIGN_HOST,
            hint);
    return List.of(
        Finding.of(Rank.OBJECTION, List.of(), List.of(own, foreign))
            .concluding(
                known.situation(),
                "This cluster may live on at %s. The rest is only about the known masters. %s"
                    .formatted(hint, known.conclusion().summary())));
  }

  private static Advice answer(String text, String option, Hint hint) {
    return cure(
        text,
        List.of(
            new HostCommand(hint.name(), List.of("recover", "diagnose", option, hint.address()))));
  }

  private static Advice cure(String text, List<HostCommand> commands) {
    return new Advice(
        Advice.Action.CURE,
        text,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        commands,
        Advice.Need.CHOICE);
  }
}
