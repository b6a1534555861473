package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerCertificate;
import io.clusterrecovery.etcd.internal.host.PeerCertificateRules;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.HostDataRules;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.etcd.internal.setup.StartCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A new member on a host where systemd runs etcd.
 *
 * <p>What etcd must know only for its first start is given by a drop-in below {@code /run}, which
 * is gone once the member votes; the host's own configuration is not touched.
 */
public final class SystemdJoin implements Start {
  private final EtcdUnit seen;
  private final String unit;
  private final String member;
  private final JoinDropIn dropIn;
  private final List<String> users;
  private final RemoteHost host;
  private final RestorePaths paths;
  private final String oldData;
  private final boolean fenced;

  private SystemdJoin(
      EtcdUnit seen,
      List<String> users,
      JoiningMember member,
      RestorePaths paths,
      String oldData,
      boolean fenced) {
    this.seen = seen;
    this.unit = seen.name();
    this.member = member.name();
    this.host = member.host();
    this.dropIn = new JoinDropIn(host, unit);
    this.users = users;
    this.paths = paths;
    this.oldData = oldData;
    this.fenced = fenced;
  }

  /**
   * Looks at the host.
   *
   * @param users the units that use etcd; where a restore has fenced them, they are let go once the
   *     member votes
   */
  public static Start prepare(
      String unit, List<String> users, JoiningMember member, RunContext run, Plan.Builder plan) {
    RemoteHost host = member.host();
    EtcdUnit seen = EtcdUnit.of(host, unit);
    EtcdUnitRules.refusals(host.name(), seen, member.name()).forEach(plan::refuse);
    EtcdUnitRules.joinRefusals(host.name(), seen).forEach(plan::refuse);
    String dataDir = seen.dataDirectory().orElse("/nonexistent");
    String runFolder = RunFolder.of(run.runId());
    HostFacts facts = HostFacts.of(host, dataDir, Urls.host(member.peerUrl()), runFolder);
    PeerNameRules.refusals(host.name(), facts, member.peerUrl()).forEach(plan::refuse);
    PeerNameRules.listenRefusals(host.name(), facts, seen.settings().listenUrls())
        .forEach(plan::refuse);
    certificate(seen, member).ifPresent(plan::refuse);
    EtcdProgram.refusal(host, seen).ifPresent(plan::refuse);
    RestorePaths paths = RestorePaths.of(dataDir, runFolder, facts.runFolderOnSameDevice());
    boolean fenced = host.read(UnitFence.dropIn(unit)).isPresent();
    String oldData = oldData(member, seen, fenced, plan);
    if (member.stage() == Stage.NEW || member.stage() == Stage.UNSTARTED) {
      DataMounts.judge(host, dataDir, DataFate.MOVED, plan);
    }
    SystemdJoin join = new SystemdJoin(seen, users, member, paths, oldData, fenced);
    if (member.stage() == Stage.NEW && !join.dropIn.exists()) {
      UnloadedEdit.refusal(host, seen).ifPresent(plan::refuse);
    }
    if (fenced) {
      plan.note(
          "An earlier restore keeps etcd on "
              + host.name()
              + " from starting. The SDK undoes that.");
    }
    return join;
  }

  /** {@return what keeps a host from joining, whatever the state of the cluster} */
  public static List<Refusal> check(String unit, String name, RemoteHost host) {
    EtcdUnit seen = EtcdUnit.of(host, unit);
    List<Refusal> refusals = new ArrayList<>(EtcdUnitRules.refusals(host.name(), seen, name));
    refusals.addAll(EtcdUnitRules.joinRefusals(host.name(), seen));
    EtcdProgram.refusal(host, seen).ifPresent(refusals::add);
    return refusals;
  }

  /** What etcd would show at its peer URL; what cannot be read there is for etcd to tell. */
  private static Optional<Refusal> certificate(EtcdUnit unit, JoiningMember member) {
    return unit.settings()
        .value("peer-cert-file")
        .flatMap(file -> member.host().read(file))
        .flatMap(PeerCertificate::parse)
        .flatMap(
            certificate ->
                PeerCertificateRules.against(
                    certificate, member.peerUrl(), "the new member " + member.name()));
  }

  /** Whose old data has to go before the member is added; empty if there is none. */
  private static String oldData(
      JoiningMember member, EtcdUnit unit, boolean fenced, Plan.Builder plan) {
    if (member.stage() == Stage.LEARNER || member.stage() == Stage.VOTER) {
      return "";
    }
    String dataDir = unit.dataDirectory().orElse("/nonexistent");
    HostData data = HostData.on(member.host(), dataDir);
    boolean begun = member.stage() == Stage.UNSTARTED && hasBegun(member.host(), unit);
    if (begun && !(data instanceof HostData.Of)) {
      return "";
    }
    boolean running = unit.unit().running() && member.stage() == Stage.NEW;
    return new HostDataRules(member, data, running).oldData(fenced, plan).orElse("");
  }

  /** Whether an interrupted run has begun to start it: then its first data may just be coming. */
  private static boolean hasBegun(RemoteHost host, EtcdUnit unit) {
    return unit.unit().running() || new JoinDropIn(host, unit.name()).exists();
  }

  @Override
  public Optional<String> version() {
    return EtcdProgram.of(host, seen).version().map(Object::toString);
  }

  /** Reads the unit anew, because somebody may have changed it since the plan. */
  @Override
  public OptionalLong quota() {
    EtcdUnit now = EtcdUnit.of(host, unit);
    if (!now.isReadable() || now.command().kind() != StartCommand.Kind.UNIT) {
      return OptionalLong.empty();
    }
    return DatabaseQuota.ofFlag(now.settings().value("quota-backend-bytes")).stream()
        .mapToLong(DatabaseQuota::bytes)
        .findFirst();
  }

  @Override
  public Optional<Change> clearing() {
    return oldData.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Change.of(
                "grow/old-data/" + host.name(),
                "move old etcd data aside",
                member,
                oldData,
                "none"));
  }

  @Override
  public void clear() {
    runChecked(host, "stopping " + unit, Command.of("systemctl", "stop", unit).asRoot());
    runChecked(
        host, "moving the learner's data aside", DataDirectoryScripts.moveLearnerAside(paths));
  }

  @Override
  public void start(List<String> initialCluster) {
    dropIn.write(seen, initialCluster);
    if (fenced) {
      UnitFence.lift(host, unit);
    }
    new UnitStartBlock(host, unit).start();
  }

  @Override
  public Optional<String> failure() {
    return UnitFailure.of(host, unit);
  }

  @Override
  public OptionalLong received() {
    return HostData.received(host, paths.dataDir());
  }

  @Override
  public void settled() {
    dropIn.remove();
    users.forEach(user -> UnitFence.liftAndStart(host, user));
    ApiServerStop.start(host);
  }

  @Override
  public void undo() {
    clear();
    dropIn.remove();
  }
}
