package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.growth.JoinConnection;
import io.clusterrecovery.etcd.internal.growth.MemberRetirement;
import io.clusterrecovery.etcd.internal.growth.MembershipObserver;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Pod.Kind;
import io.clusterrecovery.etcd.internal.status.TakenPort;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Empties the member of a master that lives, so that etcd's operator adds it again.
 *
 * <p>The order is that of "Replacing an unhealthy etcd member whose etcd pod is crashlooping"
 * (github.com/openshift/openshift-docs, {@code
 * modules/restore-replace-crashlooping-etcd-member.adoc}). The member is removed only when its data
 * is gone, because the operator adds a successor as soon as it sees a pod that waits.
 *
 * @param method how etcd runs on the host
 */
public record MemberReset(
    EtcdEndpoints cluster,
    RestoreMethod method,
    String name,
    URI peerUrl,
    RemoteHost host,
    HistoryGuard guard)
    implements RecoveryStep<Membership> {
  private static final String OPERATION = "empty a member";
  private static final String END_FENCES =
      HostScripts.load(MemberReset.class, "manifests-after-fence.sh");

  @Override
  public String operation() {
    return OPERATION;
  }

  @Override
  public List<RemoteHost> hosts() {
    return List.of(host);
  }

  @Override
  public Prepared<Membership> prepare(RunContext run) {
    String folder = RunFolder.of(run.runId());
    OpenShift4Facts facts = OpenShift4Facts.of(host, folder);
    Prepared<Membership> removal =
        new MemberRetirement(
                cluster,
                method,
                List.of(new MemberRetirement.Leaving(name, peerUrl, Optional.empty(), true)),
                Map.of(),
                Optional.empty(),
                OPERATION)
            .prepared(run);
    // A resumed run leaves the data of a successor alone.
    boolean empties =
        !facts.hasMoved()
            && (!removal.plan().changes().isEmpty()
                || new MembershipObserver(cluster).members().stream().noneMatch(this::isItself));
    OpenShift4Host pods = new OpenShift4Host(host, folder);
    boolean starts = empties || !pods.kubeletRuns() || facts.podKind() != Kind.USUAL;
    Plan.Builder plan = Plan.of(OPERATION, host.name());
    new OpenShift4Rules(labelOf(host), facts).platformRefusals().forEach(plan::refuse);
    if (empties) {
      checkRejoin(plan);
      plan.change(stop()).change(move());
    }
    plan.addAll(removal.plan());
    if (starts) {
      plan.change(start());
    }
    return new Prepared<>(
        plan.build(),
        acting -> {
          if (empties) {
            empty(pods, folder, acting);
          }
          Membership left = removal.act().apply(acting);
          if (starts) {
            acting.change(start(), () -> startUsualPod(pods));
          }
          return left;
        });
  }

  private void checkRejoin(Plan.Builder plan) {
    quorumRefusal().ifPresent(plan::refuse);
    guard.check(cluster, List.of(KnownHost.of(name, KnownHost.Part.LEAVES, host)), plan);
    new JoinConnection(host, peerUrl, new OpenShift4Service().settings(host))
        .beforeRemoval(
            new MembershipObserver(cluster)
                .reports().stream().filter(report -> !isItself(report.voter())).toList(),
            List.of())
        .forEach(plan::refuse);
    OpenShift4Service service = new OpenShift4Service();
    TakenPort.refusal(host, service, () -> service.state(host)).ifPresent(plan::refuse);
  }

  private void empty(OpenShift4Host pods, String folder, RunContext acting) {
    acting.confirm(List.of(stop()));
    InnerSteps.requireNone(quorumRefusal().stream().toList(), acting);
    acting.change(stop(), () -> pods.end(List.of(OpenShift4Files.ETCD), acting));
    acting.change(
        move(),
        () ->
            CopyLock.run(
                host,
                "moving etcd's old data aside",
                OpenShift4HostScripts.MOVE_DATA,
                OpenShift4Files.DATA,
                folder + "/etcd-data-1"));
  }

  private boolean isItself(EtcdMember member) {
    return MasterIdentity.ofMember(name, peerUrl).hasMember(member.name(), member.peerUrls());
  }

  /** The member still counts while it is stopped, so the others must be a majority of all. */
  private Optional<Refusal> quorumRefusal() {
    List<VoterReport> voters = new MembershipObserver(cluster).reports();
    long others =
        voters.stream().filter(report -> report.isHealthy() && !isItself(report.voter())).count();
    return others >= new Quorum(voters.size()).needed()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.MEMBERSHIP_UNHEALTHY,
                "With etcd on %s stopped, %s of %s voters would be healthy, which is no quorum."
                    .formatted(labelOf(host), others, voters.size()),
                "Repair or add another member first. 'recover diagnose' tells how."));
  }

  private void startUsualPod(OpenShift4Host pods) {
    runScript(host, "moving fenced manifests back", END_FENCES, OpenShift4Files.MANIFESTS);
    pods.placeUsualPod(OpenShift4Facts.of(host, pods.runFolder()));
    pods.startKubelet();
  }

  private Change stop() {
    return change("stop", "stop kubelet and etcd", "as it is", "stopped");
  }

  private Change move() {
    return change(
        "move-aside",
        "move the old data aside",
        OpenShift4Files.DATA,
        "/var/lib/cluster-recovery/RUN/etcd-data-1");
  }

  private Change start() {
    return change(
        "start", "start kubelet with etcd's usual pod", "stopped", "waits for etcd's operator");
  }

  private Change change(String id, String what, String from, String to) {
    return Change.of("reset/" + id + "@" + host.name(), what, host.name(), from, to).withoutUndo();
  }

  @Override
  public String toString() {
    return OPERATION + ": " + name + " of " + cluster;
  }
}
