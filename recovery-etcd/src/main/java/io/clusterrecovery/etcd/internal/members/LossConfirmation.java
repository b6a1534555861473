package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoTestimony;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unasked;
import io.clusterrecovery.internal.shared.plan.PlanEntry.WitnessReason;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the witnesses that confirm lost members as off, and the fences that keep them off: pure
 * functions of what was seen. A silent member and a caller's word are no proof, since a survivor
 * that is cut off sees the same.
 */
public final class LossConfirmation {
  /** The name of facts that a printed plan shows as the words of witnesses. */
  private static final String TESTIMONY = "testimony";

  private LossConfirmation() {}

  /**
   * {@return why members are not lost for certain; empty if somebody has confirmed each of them}
   */
  public static List<Refusal> refusals(List<MemberEvidence> members) {
    List<MemberEvidence> unconfirmed = unconfirmed(members);
    return unconfirmed.isEmpty()
        ? List.of()
        : List.of(
            new Refusal(
                Code.LOSS_UNCONFIRMED,
                sentence(unconfirmed) + said(unconfirmed),
                "Give access to their hosts with %s, or %s whether they are on. %s makes this necessary."
                    .formatted(
                        Setting.MEMBER_HOST, Setting.GIVE_WITNESS, Setting.REQUIRE_WITNESS)));
  }

  /**
   * Says in a plan what keeps each lost member off.
   *
   * @param fenced the members that the SDK keeps from starting, by what callers call them
   * @param reused the members in whose place the empty host answers that is restored on
   * @param hosts the hosts of members, as far as the caller has named them
   * @param unlisted the lost masters that the list lacks, such as those that joined after a
   *     snapshot
   */
  public static void tell(
      List<MemberEvidence> members,
      Set<String> fenced,
      Set<String> reused,
      Map<String, Master> hosts,
      List<Place> unlisted,
      Plan.Builder plan) {
    List<MemberEvidence> unconfirmed = unconfirmed(members);
    if (!unconfirmed.isEmpty()) {
      plan.warn(sentence(unconfirmed));
    }
    List<MemberEvidence> byName =
        members.stream()
            .filter(m -> m.standing() != MemberEvidence.Standing.SURVIVOR)
            .sorted(Comparator.comparing(m -> MemberName.given(m.member())))
            .toList();
    sumUpUnknown(byName, plan);
    List<Task.Part> mayReturn = new ArrayList<>();
    for (MemberEvidence member : byName) {
      String name = MemberName.given(member.member());
      List<String> addresses = addresses(member.member(), hosts);
      tellSigns(member, reused.contains(name), addresses, plan);
      boolean keptOff =
          tellWhatKeepsOff(member, fenced.contains(name), unconfirmed.contains(member), plan);
      if (!keptOff) {
        mayReturn.add(oldHost(name, addresses));
      }
      if (member.host().equals(EtcdOnHost.REASSIGNED)) {
        // The task to wipe that host would lead a person to the other cluster.
        mayReturn.remove(oldHost(name, addresses));
      }
    }
    for (Place place : unlisted) {
      if (!fenced.contains(place.label())) {
        mayReturn.add(oldHost(place.label(), addresses(place.member(), hosts)));
      }
    }
    mayReturn.removeIf(host -> reused.contains(host.word()));
    if (!mayReturn.isEmpty()) {
      OpenTasks.plan(plan, taskToWipe(mayReturn));
    }
  }

  /** Says what the witnesses and the member's host have answered. */
  private static void tellSigns(
      MemberEvidence member, boolean reused, List<String> addresses, Plan.Builder plan) {
    String name = MemberName.given(member.member());
    member.testimonies().forEach(said -> tell(name, said, plan));
    member
        .host()
        .failure()
        .filter(look -> look.reach() != Reach.SILENT)
        .ifPresent(look -> look.tell(name, plan));
    if (member.host().etcd() == EtcdOnHost.Etcd.NOT_THERE && !reused) {
      OpenTasks.warn(
          plan,
          Task.about(
              subject(addresses.stream()),
              "A host answers in place of %s, and the restore leaves it untouched: %s."
                  .formatted(name, member.host().why())));
    }
  }

  /** {@return false if the member is down, and nothing keeps it from returning} */
  private static boolean tellWhatKeepsOff(
      MemberEvidence member, boolean fenced, boolean unconfirmed, Plan.Builder plan) {
    String name = MemberName.given(member.member());
    if (fenced) {
      plan.fact(name + " stays off", "the SDK keeps etcd from starting on its host");
      return true;
    }
    if (unconfirmed) {
      plan.vouched(name + " is off and stays off");
      return false;
    }
    if (!member.isProvenDown()) {
      return true;
    }
    Optional<String> reason = staysOff(member);
    if (reason.isPresent()) {
      plan.fact(name + " stays off", reason.get());
    } else {
      plan.warn(name + " is off, but can be switched on. Make sure that nobody does that.");
    }
    return reason.isPresent();
  }

  /** A DNS name can move to a new host while the old one keeps its data. */
  private static Task.Part oldHost(String name, List<String> addresses) {
    return new Task.Part(subject(addresses.stream().filter(Master::isIpAddress)), name);
  }

  private static Task taskToWipe(List<Task.Part> hosts) {
    return Task.listing(
        hosts,
        hosts.stream().map(Task.Part::word).distinct().count() > 2 ? ", " : " and ",
        names ->
            "Keep the old hosts of %s off the network until you have wiped their etcd data. With that data they can form a second cluster."
                .formatted(names));
  }

  /** {@return the addresses and DNS names of a member's host, the caller's first} */
  private static List<String> addresses(EtcdMember member, Map<String, Master> hosts) {
    return Stream.concat(
            hosts.entrySet().stream()
                .filter(given -> MemberName.means(given.getKey(), member))
                .map(given -> given.getValue().address()),
            member.peerUrls().stream().map(Urls::host))
        .toList();
  }

  private static String subject(Stream<String> addresses) {
    return TaskSubject.address(addresses.findFirst().orElse(""));
  }

  private static void sumUpUnknown(List<MemberEvidence> members, Plan.Builder plan) {
    Map<String, List<String>> bySource = new LinkedHashMap<>();
    for (MemberEvidence member : members) {
      member.testimonies().stream()
          .filter(said -> said.state() == Testimony.State.UNKNOWN && !said.unasked())
          .forEach(said ->
              bySource
                  .computeIfAbsent(said.source(), any -> new ArrayList<>())
                  .add(MemberName.given(member.member())));
    }
    if (bySource.values().stream().mapToInt(List::size).sum() < 2) {
      return;
    }
    Map<List<String>, List<String>> byHosts = new LinkedHashMap<>();
    bySource.forEach(
        (source, hosts) -> byHosts.computeIfAbsent(hosts, any -> new ArrayList<>()).add(source));
    plan.add(
        new NoTestimony(
            byHosts.entrySet().stream()
                .map(same ->
                    "%s: unknown to %s"
                        .formatted(ShortList.all(same.getKey()), ShortList.all(same.getValue())))
                .collect(Collectors.joining("; "))));
  }

  private static void tell(String name, Testimony said, Plan.Builder plan) {
    Testimony steady = MemberEvidence.steady(said);
    plan.fact(TESTIMONY, name + ", " + steady);
    if (said.unasked()) {
      plan.add(new Unasked(said.source(), said.toString()));
    }
    if (!steady.equals(said)) {
      plan.add(new WitnessReason(name + ", " + steady, Printable.line(said.detail())));
    }
  }

  /** {@return why a member that is confirmed down cannot return; empty if it can} */
  private static Optional<String> staysOff(MemberEvidence member) {
    if (member.testimonies().stream().noneMatch(Testimony::isOff)) {
      return Optional.of("etcd is stopped on its host, and nothing is left to do there");
    }
    return member.testimonies().stream()
        .filter(said -> said.state() == Testimony.State.GONE)
        .map(Testimony::toString)
        .findFirst();
  }

  private static List<MemberEvidence> unconfirmed(List<MemberEvidence> members) {
    return members.stream().filter(m -> m.isProvenDown() && !m.isConfirmedDown()).toList();
  }

  private static String sentence(List<MemberEvidence> unconfirmed) {
    String names =
        unconfirmed.stream()
            .map(m -> MemberName.label(m.member()))
            .sorted()
            .collect(Collectors.collectingAndThen(Collectors.toList(), ShortList::all));
    return unconfirmed.size() == 1
        ? "The SDK could not verify that %s is off. If it runs, you get two clusters."
            .formatted(names)
        : "The SDK could not verify that %s are off. If they run, you get two clusters."
            .formatted(names);
  }

  private static String said(List<MemberEvidence> unconfirmed) {
    return unconfirmed.stream()
        .flatMap(m -> m.testimonies().stream().map(t -> MemberName.label(m.member()) + ", " + t))
        .map(said -> " " + said + ".")
        .collect(Collectors.joining());
  }
}
