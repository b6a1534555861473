package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.MemberList;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Waits until etcd's operator has made a voter of each master. */
public final class GrowthRun {
  private static final Duration PACE = Duration.ofSeconds(2);

  private final KubeApi api;
  private final MemberList members;
  private final List<Master> masters;
  private final RunContext run;
  private final StallDetector stallDetector;

  public GrowthRun(
      KubeApi api, MemberList members, List<Master> masters, Duration stallLimit, RunContext run) {
    this.api = api;
    this.members = members;
    this.masters = masters;
    this.run = run;
    this.stallDetector = new StallDetector(run.clock(), stallLimit);
  }

  static Change change(List<Master> missing) {
    return Change.of(
        "operator-growth",
        "let its operator add members to etcd",
        "etcd",
        "%s masters have no vote".formatted(missing.size()),
        "all masters vote");
  }

  /**
   * {@return the members that etcd listed when all masters voted} etcd is not asked again, because
   * the operator goes on to restart each member.
   */
  List<MemberList.Entry> awaitVotes(List<Master> missing, Duration limit) {
    Wait wait = Wait.named("etcd's operator has made voters of all masters", limit).every(PACE);
    List<MemberList.Entry> listed = new ArrayList<>();
    run.change(change(missing), () -> listed.addAll(Denials.await(run, wait, this::look)));
    return List.copyOf(listed);
  }

  private Poll<List<MemberList.Entry>> look() {
    Optional<JsonObject> operator = EtcdOperator.find(api);
    List<MemberList.Entry> listed;
    try {
      listed = members.members();
    } catch (RecoveryException e) {
      ForbiddenTunnels.rethrow(e);
      return Poll.notYet(e.found());
    }
    GrowthView view = new GrowthView(listed, operator.orElseGet(JsonObject::new));
    return view.missing(masters).isEmpty() ? Poll.done(listed) : judgeUnfinished(view);
  }

  private Poll<List<MemberList.Entry>> judgeUnfinished(GrowthView view) {
    Optional<Refusal> idle = view.idleness();
    if (idle.isPresent()) {
      return Poll.never(idle.get().code(), idle.get().found(), idle.get().next());
    }
    String shown = view.shown(masters);
    return stallDetector.since(view.progress())
        ? Poll.never(
            Code.OPERATOR_STALLED,
            "Nothing has changed for %s min: %s."
                .formatted(stallDetector.limit().toMinutes(), shown),
            view.advice())
        : Poll.notYet(shown);
  }
}
