package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.internal.client.PeerCertificate;
import io.clusterrecovery.etcd.internal.host.BootUnits;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.PeerCertificateRules;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Join;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.TakenPort;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The start of a new member on a host that has etcd's unit or manifest. On a fenced host, etcd's
 * clients stay fenced until the member votes.
 *
 * @param reader reads the host afresh
 */
record StandardJoin(
    Supplier<EtcdRuntime> reader,
    CheckedHost checked,
    Join join,
    Optional<Change> clearing,
    List<URI> furtherPeerUrls,
    RunContext run)
    implements Start {

  static Start prepare(
      Supplier<EtcdRuntime> reader, JoiningMember member, RunContext run, Plan.Builder plan) {
    RemoteHost host = member.host();
    EtcdRuntime etcd = reader.get();
    Optional<CheckedHost> checked =
        CheckedHost.check(host, etcd, member.name(), member.peerUrl(), run.runId(), plan);
    if (checked.isEmpty()) {
      return initialCluster -> {
        throw new IllegalStateException("a plan with refusals is not carried out");
      };
    }
    Join join = etcd.join();
    join.refusals().forEach(plan::refuse);
    certificateRefusal(etcd, member).ifPresent(plan::refuse);
    etcd.startRefusals(member.stage() == Stage.NEW && !join.hasBegun()).forEach(plan::refuse);
    boolean fenced = join.isFenced();
    Optional<Change> clearing = Optional.empty();
    if (member.stage() == Stage.NEW || member.stage() == Stage.UNSTARTED) {
      String dataDir = checked.get().paths().dataDir();
      clearing =
          dataRules(member, etcd, join, dataDir, plan)
              .oldData(fenced, plan)
              .map(whose ->
                  Change.of(
                      "grow/old-data/" + host.name(),
                      "move old etcd data aside",
                      join.subject(member),
                      whose,
                      "none"));
      DataMounts.judge(host, dataDir, DataFate.MOVED, plan);
    }
    if (fenced) {
      plan.note(
          "An earlier restore keeps etcd on %s from starting. The SDK undoes that."
              .formatted(labelOf(host)));
    }
    if (!join.bootUnits().isEmpty()) {
      plan.note(
          "Once %s votes, the SDK enables these units there if they run: %s."
              .formatted(member.name(), String.join(", ", join.bootUnits())));
    }
    return new StandardJoin(
        reader,
        checked.get(),
        join,
        clearing,
        checked.get().peerUrlsBesides(member.peerUrl()),
        run);
  }

  /** Checks the certificate that etcd would show. etcd itself reports one that cannot be read. */
  private static Optional<Refusal> certificateRefusal(EtcdRuntime etcd, JoiningMember member) {
    String whose = "member " + member.name();
    return etcd.settings()
        .flatMap(settings -> settings.value("peer-cert-file"))
        .flatMap(etcd::onHost)
        .flatMap(member.host()::read)
        .flatMap(PeerCertificate::parse)
        .flatMap(certificate -> PeerCertificateRules.against(certificate, member.peerUrl(), whose));
  }

  private static HostDataRules dataRules(
      JoiningMember member, EtcdRuntime etcd, Join join, String dataDir, Plan.Builder plan) {
    HostData data = HostData.on(member.host(), dataDir);
    if (member.stage() == Stage.NEW) {
      EtcdProcesses seen = EtcdProcesses.at(member.host(), Optional.of(dataDir));
      boolean running =
          join.isRunning() || seen.mayHaveDataOpen() || seen.showsOtherDirectory(member.peerUrl());
      if (!running) {
        Map<String, String> settings =
            etcd.settings().map(all -> EtcdService.select(all, path -> path)).orElse(Map.of());
        TakenPort.ofJoin(member, settings, seen).ifPresent(plan::refuse);
      }
      return new HostDataRules(member, data, running);
    }
    boolean coming = data instanceof HostData.Unreadable && mayWriteFirstLog(join);
    return new HostDataRules(member, coming ? new HostData.None() : data, false);
  }

  /** The member that an interrupted run has started may just be writing its first log. */
  static boolean mayWriteFirstLog(Join join) {
    return join.isRunning() || join.hasBegun();
  }

  @Override
  public Optional<String> version() {
    return checked.etcd().version().map(Object::toString);
  }

  /** Somebody may have changed the setting since the plan. */
  @Override
  public OptionalLong quota() {
    return reader
        .get()
        .settings()
        .flatMap(settings -> DatabaseQuota.ofFlag(settings.value(DatabaseQuota.SETTING)))
        .stream()
        .mapToLong(DatabaseQuota::bytes)
        .findFirst();
  }

  @Override
  public void clear() {
    join.stop(run);
    runChecked(
        checked.host(),
        "moving the learner's data aside",
        DataDirectoryScripts.moveLearnerAside(checked.paths()));
  }

  @Override
  public void start(List<String> initialCluster) {
    join.start(initialCluster, run);
  }

  @Override
  public Optional<String> failure() {
    return join.failure();
  }

  @Override
  public OptionalLong received() {
    return HostData.received(checked.host(), checked.paths().dataDir());
  }

  @Override
  public void settled() {
    join.removeSettings();
    join.unfence();
    if (!join.bootUnits().isEmpty()) {
      BootUnits.enable(checked.host(), join.bootUnits());
    }
  }

  @Override
  public void undo() {
    clear();
    join.removeSettings();
  }
}
