package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.Roster.words;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Situations with two histories, of which a person keeps one: pure functions of what was seen. */
record ChoiceRules(ClusterLook seen, Roster roster) {

  /** Each advice keeps one side. */
  record Choice(Situation situation, String summary, List<Advice> advice) {}

  Optional<Choice> choice() {
    List<List<MemberLook>> clusters = Sides.byCluster(roster.looks());
    if (clusters.size() > 1) {
      return Optional.of(between(clusters));
    }
    if (clusters.size() == 1 && isFoundedAnew(clusters.get(0))) {
      return Optional.of(empty(clusters.get(0)));
    }
    return disagreement();
  }

  /** Without the installer's objects, or in the place of the snapshot's cluster. */
  private boolean isFoundedAnew(List<MemberLook> side) {
    View view = side.get(0).view().orElseThrow();
    boolean displaces =
        seen.snapshot()
            .filter(
                file ->
                    ClusterLook.identity(file).isPresent()
                        && view.identity().isPresent()
                        && !ClusterLook.identity(file).equals(view.identity()))
            .filter(
                file ->
                    file.members().stream()
                        .anyMatch(entry -> entry.peerUrls().contains(side.get(0).peerUrl())))
            .isPresent();
    return view.bare() || displaces;
  }

  private Choice empty(List<MemberLook> side) {
    boolean bare = side.get(0).view().orElseThrow().bare();
    Advice giveUp =
        discard(
            "To give up the cluster on the hosts (%s), stop it and move its data aside. Then diagnose with --snapshot, or on another master if the old cluster had one."
                .formatted(describe(side)),
            side);
    if (bare) {
      return new Choice(
          Situation.EMPTY_CLUSTER,
          "etcd on %s has probably started without data, and founded a new cluster. It lacks the objects that the installer writes."
              .formatted(words(side)),
          List.of(giveUp));
    }
    return new Choice(
        Situation.EMPTY_CLUSTER,
        "The snapshot is of another cluster at the same address. Either it is the wrong file, or etcd on %s has started without data and founded a new cluster."
            .formatted(words(side)),
        List.of(
            Advices.of(
                Action.CURE,
                "Look with kubectl whether your objects are there. If they are, diagnose again without this snapshot.",
                List.of(),
                Need.CHOICE),
            giveUp));
  }

  private Choice between(List<List<MemberLook>> clusters) {
    List<MemberLook> founded =
        clusters.stream().filter(this::isFoundedAnew).flatMap(List::stream).toList();
    List<Advice> advice = new ArrayList<>();
    for (List<MemberLook> kept : largestFirst(clusters)) {
      List<MemberLook> others =
          clusters.stream().filter(side -> !side.equals(kept)).flatMap(List::stream).toList();
      advice.add(
          discard(
              "To keep the cluster on %s (%s), stop etcd on %s and move that data aside."
                  .formatted(words(kept), describe(kept), words(others)),
              others));
    }
    return founded.isEmpty()
        ? new Choice(
            Situation.TWO_CLUSTERS,
            "The hosts have the data of %s clusters. They cannot be merged: you choose one."
                .formatted(clusters.size() == 2 ? "two" : clusters.size()),
            advice)
        : new Choice(
            Situation.EMPTY_CLUSTER,
            "etcd on %s has probably started without data, and founded a new cluster beside the old one. You choose one."
                .formatted(words(founded)),
            advice);
  }

  private Optional<Choice> disagreement() {
    List<List<MemberLook>> contents = Sides.byContent(roster.looks());
    List<String> alarms = Sides.corrupt(roster.looks());
    String alarm =
        alarms.isEmpty()
            ? ""
            : " etcd has raised the alarm %s.".formatted(String.join(", ", alarms));
    if (contents.size() < 2) {
      return alarms.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Choice(
                  Situation.MEMBERS_DISAGREE,
                  "The SDK finds no difference between the members that serve." + alarm,
                  List.of(
                      Advices.of(
                          Action.CURE,
                          "Compare the members with 'etcdctl endpoint hashkv --cluster'. Replace any that differs, then run 'etcdctl alarm disarm'.",
                          List.of(),
                          Need.REPAIR))));
    }
    List<Advice> advice = new ArrayList<>();
    for (List<MemberLook> kept : largestFirst(contents)) {
      List<MemberLook> others =
          contents.stream().filter(side -> !side.equals(kept)).flatMap(List::stream).toList();
      if (kept.stream().allMatch(MemberLook::quorum)) {
        advice.add(
            Advices.of(
                Action.REPLACE,
                "To keep the data of %s (%s), let %s join again with empty data."
                    .formatted(words(kept), describe(kept), words(others)),
                Roster.names(others),
                Need.CHOICE));
      }
    }
    return Optional.of(
        new Choice(
            Situation.MEMBERS_DISAGREE,
            "The members have different data. You choose one side." + alarm,
            advice));
  }

  /** The order is no recommendation, except that a cluster that seems empty comes last. */
  private List<List<MemberLook>> largestFirst(List<List<MemberLook>> sides) {
    return sides.stream()
        .sorted(Comparator.comparing(this::isFoundedAnew).thenComparing(side -> -side.size()))
        .toList();
  }

  private static Advice discard(String text, List<MemberLook> side) {
    return Advices.onHosts(
        Action.DISCARD,
        text,
        Roster.names(side),
        side.stream().flatMap(look -> look.discard().stream()).toList(),
        Need.CHOICE);
  }

  private static String describe(List<MemberLook> side) {
    MemberLook furthest =
        side.stream().max(Comparator.comparingLong(MemberLook::revision)).orElseThrow();
    View view = furthest.view().orElseThrow();
    return Stream.of(
            view.owner().map(owner -> "id " + owner.clusterId()),
            Optional.of("revision " + view.revision()),
            view.hash().map(hash -> "hash " + Integer.toUnsignedString(hash.hash())),
            view.identity().map(uid -> "kube-system " + uid),
            Optional.of(side.stream().anyMatch(MemberLook::quorum) ? "serves" : "no quorum"))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", "));
  }
}
