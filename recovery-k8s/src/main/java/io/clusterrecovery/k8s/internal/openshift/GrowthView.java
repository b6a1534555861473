package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.MemberList;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The progress of etcd's operator with adding members: a pure function of what is there.
 *
 * @param members as etcd lists them
 * @param operator the operator's object
 */
record GrowthView(List<MemberList.Entry> members, JsonObject operator) {
  private static final String NOT_FAULT_TOLERANT = "not fault tolerant";

  /** {@return the masters whose member has no vote yet} */
  List<Master> missing(List<Master> wanted) {
    return wanted.stream()
        .filter(master -> members.stream().noneMatch(m -> m.votes() && m.isOn(master)))
        .toList();
  }

  /** {@return members that nobody asked for} */
  List<MemberList.Entry> others(List<Master> wanted) {
    return members.stream().filter(m -> wanted.stream().noneMatch(m::isOn)).toList();
  }

  /** {@return who is awaited, and why the operator waits, in its own words} */
  String shown(List<Master> wanted) {
    List<String> parts = new ArrayList<>();
    missing(wanted).forEach(master -> parts.add(stage(master)));
    List<String> words = new OperatorStatus(operator).unsettled();
    String operators = words.isEmpty() ? "reports nothing" : "says: " + String.join("; ", words);
    return String.join("; ", parts) + "; etcd's operator " + operators;
  }

  private String stage(Master master) {
    return members.stream()
        .filter(member -> member.isOn(master))
        .findFirst()
        .map(member -> master.name() + (member.name().isEmpty() ? " has not started" : " learns"))
        .orElse(master.name() + " is no member yet");
  }

  /** {@return what changes whenever the operator gets any further} */
  String progress() {
    String revisions =
        JsonDocument.objects(operator, "status", "nodeStatuses").stream()
            .map(JsonObject::toString)
            .collect(Collectors.joining());
    return members + revisions + new OperatorStatus(operator).signs();
  }

  /** {@return why the operator will not do it, whatever the time} */
  Optional<Refusal> idleness() {
    return new OperatorStatus(operator)
        .idle()
        .map(state ->
            new Refusal(
                Code.OPERATOR_STALLED,
                "etcd's operator is %s, so it adds no members.".formatted(state),
                "Set spec.managementState of etcd/cluster to Managed, then run the step again."));
  }

  /** {@return what to do if it does not get any further} */
  String advice() {
    boolean guarded = !new GuardState(operator).isOff();
    return guarded && new OperatorStatus(operator).say(NOT_FAULT_TOLERANT)
        ? "The quorum guard keeps the operator from going on. Turn it off during this step "
            + Setting.WITH_QUORUM_GUARD
            + "."
        : "Correct what the operator reports, and check that the new masters are Ready. Then run"
            + " the step again.";
  }
}
