package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Event;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.testkit.LabHost;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Drives a restore method on one host, and writes down its plans, its changes and its files. After
 * each change it also notes the plans that a resume and a rollback would have at that point.
 */
final class MethodTranscript {
  private static final String FILES =
      """
      cd / && find "var/lib/cluster-recovery/$1" var/lib/etcd etc/kubernetes/manifests \
        -mindepth 1 -maxdepth 2 ! -path '*/member/*' ! -name 'revision.json*' 2>/dev/null
      find etc/systemd/system run/systemd/system -name '*cluster-recovery*'
      """;

  private final EtcdLab lab;
  private final LabHost host;
  private final RemoteHost ssh;
  private final RestoreMethod method;
  private final EtcdMember member;
  private final List<String> lines = new ArrayList<>();
  private Set<String> files = Set.of();
  private RunId runId = new RunId("unset");
  private int runs;

  MethodTranscript(EtcdLab lab, LabHost host, RemoteHost ssh, RestoreMethod method) {
    this.lab = lab;
    this.host = host;
    this.ssh = ssh;
    this.method = method;
    this.member = awaitEtcd();
  }

  /** Begins another run. */
  MethodTranscript begin(String title) {
    runId = new RunId("recorded-" + ++runs);
    lines.add("## " + title);
    files = listFiles();
    return this;
  }

  MethodTranscript restore(Path snapshot) {
    Order order =
        new Order(
            ssh,
            Snapshot.inspect(snapshot),
            member.name(),
            peerUrl(),
            runId.value(),
            1_000_000_000,
            new OpenGate());
    return restore((run, plan) -> method.prepare(order, run, plan));
  }

  private MethodTranscript restore(BiFunction<RunContext, Plan.Builder, Restoration> prepare) {
    Runnable interruption =
        () -> {
          Plan.Builder resume = Plan.of("resume", "host");
          boolean inPlace = prepare.apply(context(), resume).inPlace();
          lines.add("    a resume, in place %s: %s".formatted(inPlace, ids(resume)));
          noteRollback();
        };
    RunContext run = context(interruption);
    Restoration restoration = plan("restore", plan -> prepare.apply(run, plan));
    lines.add("  bumps: " + restoration.raisesRevisions());
    restoration.carryOut(run);
    awaitEtcd();
    restoration.settle(run);
    awaitEtcd();
    noteFiles();
    interruption.run();
    lines.add("  state: " + restoration.state());
    return this;
  }

  MethodTranscript restoreOwnData() {
    RestoreMethod.OwnDataOrder order =
        new RestoreMethod.OwnDataOrder(
            ssh, lab.cluster(host), member.name(), peerUrl(), false, new OpenGate());
    return restore((run, plan) -> method.prepareOwnData(order, run, plan));
  }

  MethodTranscript rollBack() {
    plan("rollback", plan -> method.prepareUndo(ssh, runId, context(), plan))
        .act()
        .accept(context(this::noteRollback));
    awaitEtcd();
    noteFiles();
    return this;
  }

  MethodTranscript fence() {
    plan("fence", plan -> method.prepareFence(ssh, context(), plan)).accept(context());
    plan("fence again", plan -> method.prepareFence(ssh, context(), plan));
    return this;
  }

  MethodTranscript unfence() {
    plan("unfence", plan -> method.prepareUnfence(ssh, context(), plan)).accept(context());
    awaitEtcd();
    return this;
  }

  /** Joins a cluster that does not exist, so the host has no etcd afterwards. */
  void rejoin(MemberStarter starter) {
    JoiningMember joining =
        new JoiningMember(member.name(), peerUrl(), ssh, MemberStarter.Stage.NEW, "1", List.of());
    MemberStarter.Start start =
        plan("rejoin", plan -> starter.prepareStart(joining, context(), plan));
    lines.add("  quota %s; %s".formatted(start.quota(), describe(start.clearing().orElseThrow())));
    start.clear();
    noteFiles();
    start.start(List.of("other=https://127.0.0.1:1", member.name() + "=" + peerUrl()));
    start.settled();
    host.script("systemctl stop kubelet etcd; pkill -KILL -x etcd; rm -rf /var/lib/etcd/member")
        .orThrow();
    noteFiles();
  }

  /** {@return all lines, without the values that differ from lab to lab} */
  String text() {
    return String.join("\n", lines)
            .replace(host.address(), "HOST")
            .replaceAll("\\S*/static_kuberesources_\\d\\S+", "RESOURCES")
            .replaceAll("\\S*/snapshot_\\d\\S+", "SNAPSHOT")
            .replaceAll("\\b[0-9a-f]{12,}\\b", "ID")
            .replaceAll("\\b3\\.\\d+\\.\\d+", "VERSION")
            .replaceAll("(image of etcd:|from the image) \\S+", "$1 IMAGE")
            .replaceAll("is activating", "is active")
        + "\n";
  }

  private URI peerUrl() {
    return member.peerUrls().get(0);
  }

  /** Notes all that the fingerprint of a plan covers, and its notes. */
  private <T> T plan(String operation, Function<Plan.Builder, T> prepare) {
    Plan.Builder builder = Plan.of(operation, "host");
    T prepared = prepare.apply(builder);
    Plan plan = builder.build();
    assertThat(plan.refusals()).as(text()).isEmpty();
    lines.add("plan: " + operation);
    plan.facts().forEach(fact -> lines.add("  %s: %s".formatted(fact.name(), fact.value())));
    plan.changes().forEach(change -> lines.add("  " + describe(change)));
    plan.notes().forEach(note -> lines.add("  note: " + note));
    return prepared;
  }

  private static String describe(Change change) {
    return String.join(
        " | ",
        change.id(),
        change.what(),
        change.on(),
        change.from(),
        change.to(),
        "undo " + change.undo());
  }

  private static List<String> ids(Plan.Builder builder) {
    Plan plan = builder.build();
    return Stream.concat(
            plan.changes().stream().map(change -> change.id().replaceAll(".*/|@.*", "")),
            plan.refusals().stream().map(refusal -> refusal.code().name()))
        .toList();
  }

  private void noteRollback() {
    Plan.Builder plan = Plan.of("rollback", "host");
    RestoreMethod.Undo undo = method.prepareUndo(ssh, runId, context(), plan);
    lines.add("    a rollback from %s: %s".formatted(undo.stage(), ids(plan)));
  }

  private RunContext context() {
    return context(() -> {});
  }

  private RunContext context(Runnable afterChange) {
    return RunContext.builder()
        .runId(runId)
        .listener(event -> {
          if (event instanceof Event.ChangeFinished finished) {
            String id = finished.change().id();
            lines.add("done: %s %s".formatted(id, finished.outcome()));
            // Directly after a start, the state of the host depends on timing.
            if (!id.contains("/start@")) {
              noteFiles();
              afterChange.run();
            }
          }
        })
        .build();
  }

  private void noteFiles() {
    Set<String> now = listFiles();
    files.stream().filter(file -> !now.contains(file)).forEach(file -> lines.add("    - " + file));
    now.stream().filter(file -> !files.contains(file)).forEach(file -> lines.add("    + " + file));
    files = now;
  }

  private Set<String> listFiles() {
    return new TreeSet<>(
        host.script(FILES.replace("$1", runId.value())).orThrow().lines().toList());
  }

  private EtcdMember awaitEtcd() {
    EtcdEndpoints endpoints = EtcdEndpoints.of(lab.cluster(host));
    return context()
        .await(
            Wait.named("etcd serves", Duration.ofMinutes(3)).every(Duration.ofMillis(300)),
            () -> {
              try (EtcdClient client = endpoints.connect(endpoints.first())) {
                client.linearizableRead();
                return Poll.done(client.members().get(0));
              } catch (EtcdCallException e) {
                return Poll.notYet(FailureText.of(e));
              }
            });
  }

  /** Shows its place in the plan and among the changes. */
  private final class OpenGate implements RestoreMethod.Gate {
    @Override
    public List<Change> changes() {
      return List.of(Change.of("GATE", "fence", "other", "may run", "stopped"));
    }

    @Override
    public void pass(RunContext run) {
      pass(run, List.of());
    }

    @Override
    public void pass(RunContext run, List<Change> stop) {
      lines.add("GATE, confirms " + stop.stream().map(Change::id).toList());
    }
  }
}
