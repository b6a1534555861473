package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.Roster.words;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook.Run;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook.View;
import io.clusterrecovery.etcd.internal.health.EtcdOperator;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which data a cluster without quorum is restored from: a pure function of what was seen. The sound
 * voter that is furthest comes first; without one, the newer of a readable database and the
 * snapshot.
 *
 * @param vouched whether the caller has called all silent hosts lost
 */
record RestoreAdviceRules(ClusterLook seen, Roster roster, boolean vouched) {
  private static final Comparator<MemberLook> FURTHEST =
      Comparator.comparingLong(MemberLook::index)
          .thenComparingLong(MemberLook::revision)
          .thenComparing(MemberLook::name, Comparator.reverseOrder());

  List<Advice> advice() {
    List<MemberLook> usable =
        roster.those(
            look ->
                look.host() == Host.ANSWERS
                    && look.run() != Run.NOT_INSTALLED
                    && roster.votes(look));
    Optional<MemberLook> sound =
        usable.stream()
            .filter(roster::isSound)
            .filter(look -> whyNotOwnData(look).isEmpty())
            .max(FURTHEST);
    if (sound.isPresent()) {
      return List.of(fromSound(sound.get()));
    }
    if (usable.isEmpty()) {
      return List.of(
          Advices.of(
              Action.SWITCH_ON,
              "A snapshot alone can be restored only on a host that was a voter, and has etcd set up. Bring one back.",
              List.of(),
              Need.HOST));
    }
    Optional<MemberLook> readable =
        usable.stream()
            .filter(look -> !look.members().isEmpty() && roster.hasOwnData(look))
            .max(Comparator.comparingLong(MemberLook::revision).thenComparing(FURTHEST));
    Optional<Snapshot> snapshot = seen.snapshot().filter(this::isOfThisCluster);
    List<MemberLook> known =
        usable.stream()
            .filter(
                look ->
                    snapshot.stream()
                        .allMatch(file -> file.members().stream().anyMatch(look::isMeantBy)))
            .toList();
    Advice fromSnapshot =
        known.isEmpty()
            ? fromSnapshot(usable.get(0), Optional.empty())
            : fromSnapshot(readable.filter(known::contains).orElse(known.get(0)), snapshot);
    if (readable.isEmpty()
        || seen.operator().isPresent()
        || (!known.isEmpty()
            && snapshot
                .filter(file -> file.contents().revision() >= readable.get().revision())
                .isPresent())) {
      return List.of(fromSnapshot);
    }
    return List.of(
        fromDatabase(
            readable.get(),
            "Its log is of no use, so the last writes before the failure may be lost."),
        fromSnapshot);
  }

  private Optional<String> whyNotOwnData(MemberLook look) {
    return seen.operator()
        .flatMap(operator -> operator.whyNotOwnData(look.service(), look.run() == Run.ANSWERS));
  }

  /** {@return what a platform with an operator adds to the advice to restore a snapshot} */
  private String backupNotes() {
    Optional<String> unused =
        roster.those(roster::isSound).stream()
            .flatMap(look -> whyNotOwnData(look).stream())
            .findFirst();
    return Stream.concat(seen.operator().map(EtcdOperator::backupNote).stream(), unused.stream())
        .map(note -> " " + note)
        .collect(Collectors.joining());
  }

  private boolean isOfThisCluster(Snapshot snapshot) {
    return roster
        .reference()
        .flatMap(MemberLook::view)
        .flatMap(View::identity)
        .map(uid -> ClusterLook.identity(snapshot).equals(Optional.of(uid)))
        .orElse(true);
  }

  private Advice fromSound(MemberLook on) {
    boolean learners = roster.listed().stream().anyMatch(member -> !member.votes());
    boolean forcible =
        seen.operator().isPresent()
            || ForceNewCluster.Version.in(on.service().version())
                .filter(version -> ForceNewCluster.refusal(on.name(), version, learners).isEmpty())
                .isPresent();
    return forcible
        ? restore(
            Action.RESTORE_OWN_DATA,
            on,
            "restore quorum on %1$s from its own data. This keeps all that %1$s has."
                    .formatted(on.name())
                + ahead(on),
            List.of(),
            Need.NOTHING)
        : fromDatabase(
            on, "That version of etcd cannot safely make a cluster of one from its own data.");
  }

  private Advice fromDatabase(MemberLook on, String why) {
    return restore(
        Action.RESTORE_DATABASE_COPY,
        on,
        "restore quorum on %s from a copy of its database. %s".formatted(on.name(), why)
            + ahead(on),
        List.of(),
        Need.NOTHING);
  }

  private String ahead(MemberLook source) {
    List<MemberLook> ahead =
        roster.those(
            look ->
                roster.hasOwnData(look)
                    && (look.revision() > source.revision()
                        || (look.members().isEmpty() && look.index() > source.index())));
    return ahead.isEmpty()
        ? ""
        : " %s had come further, and those writes are lost.".formatted(words(ahead));
  }

  private Advice fromSnapshot(MemberLook on, Optional<Snapshot> snapshot) {
    if (snapshot.isEmpty()) {
      String given =
          seen.snapshot().isPresent()
              ? " The one that you gave is of another cluster, or lists none of these hosts."
              : "";
      return restore(
          Action.RESTORE_SNAPSHOT,
          on,
          "you can restore a snapshot on %s. This loses all changes after the snapshot.%s"
                  .formatted(on.name(), given)
              + backupNotes(),
          List.of(),
          Need.SNAPSHOT);
    }
    List<String> former =
        snapshot.get().members().stream()
            .filter(entry -> roster.looks().stream().noneMatch(look -> look.isMeantBy(entry)))
            .map(MemberName::given)
            .toList();
    String text =
        "restore the snapshot on %s. This loses all changes after its revision %s."
                .formatted(on.name(), snapshot.get().contents().revision())
            + (on.members().isEmpty()
                ? " The snapshot's member list counts, so make sure that no master has joined since."
                : "")
            + (former.isEmpty()
                ? ""
                : " The snapshot also lists %s: make sure that it stays off."
                    .formatted(String.join(", ", former)));
    return restore(
        Action.RESTORE_SNAPSHOT,
        on,
        text + backupNotes(),
        former,
        former.isEmpty() ? Need.NOTHING : Need.WORD_THAT_OFF);
  }

  /** The sentence begins with its verb, in lower case. */
  private Advice restore(
      Action action, MemberLook on, String sentence, List<String> former, Need needs) {
    List<MemberLook> silent = roster.those(look -> look.host() == Host.SILENT);
    List<MemberLook> joining =
        roster.those(look -> look.host() == Host.ANSWERS && !look.equals(on));
    String text =
        silent.isEmpty()
            ? sentence.substring(0, 1).toUpperCase(Locale.ROOT) + sentence.substring(1)
            : Advices.ifGone(silent, vouched)
                + (silent.size() == 1
                    ? "make sure that it stays off. Then "
                    : "make sure that they stay off. Then ")
                + sentence;
    return new Advice(
        action,
        text + rejoining(joining),
        List.of(on.name()),
        Roster.names(silent),
        Advices.reinstalled(joining),
        former,
        List.of(),
        needs == Need.NOTHING && !vouched ? Need.WORD_THAT_OFF : needs);
  }

  private String rejoining(List<MemberLook> joining) {
    if (joining.isEmpty()) {
      return "";
    }
    return seen.operator().isPresent()
        ? " This stops etcd on %s. The next diagnosis tells how to go on there."
            .formatted(words(joining))
        : " %s %s again with empty data."
            .formatted(words(joining), joining.size() == 1 ? "joins" : "join");
  }
}
