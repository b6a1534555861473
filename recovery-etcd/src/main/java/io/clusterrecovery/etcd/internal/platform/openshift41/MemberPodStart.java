package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.staticpod.PodGroup;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * Starts etcd's pod as a new member, as the last steps of the release's scripts do. A host that has
 * its certificates needs no more: etcd-member-add.sh of 4.2 does the same.
 */
public record MemberPodStart(MemberRecoverHost seen, RestorePaths paths, RunContext run)
    implements Start {
  private static final Duration STOP_LIMIT = Duration.ofMinutes(5);

  /** Looks at the host, and adds its refusals to the plan. */
  public static MemberPodStart prepare(JoiningMember member, RunContext run, Plan.Builder plan) {
    String folder = RunFolder.of(run.runId());
    HostFacts facts =
        HostFacts.of(member.host(), MemberRecoverHost.DATA, Urls.host(member.peerUrl()), folder);
    MemberRecoverHost seen = MemberRecoverHost.of(member);
    if (seen.starts()) {
      PeerNameRules.refusals(labelOf(member.host()), facts, member.peerUrl()).forEach(plan::refuse);
      seen.refusals().forEach(plan::refuse);
    }
    return new MemberPodStart(
        seen, RestorePaths.of(MemberRecoverHost.DATA, folder, facts.runFolderOnSameDevice()), run);
  }

  /** Likewise, for a join without the script and its signer. */
  public static Start prepareRejoin(JoiningMember member, RunContext run, Plan.Builder plan) {
    MemberPodStart start = prepare(member, run, plan);
    if (start.seen.starts()) {
      DataMounts.judge(member.host(), MemberRecoverHost.DATA, DataFate.MOVED, plan);
      if (!start.seen.hasCertificates()) {
        plan.refuse(
            Code.FILE_UNREADABLE,
            "%s has no certificates for etcd.".formatted(labelOf(member.host())),
            "Give the host as a new master, with %s. It then gets them from a signer."
                .formatted(Setting.NEW_MASTERS));
      }
    }
    return start;
  }

  @Override
  public Optional<Change> clearing() {
    return seen.leftover()
        .map(whose ->
            Change.of(
                "grow/old-data/" + host().name(),
                "move old etcd data aside",
                host().name(),
                whose,
                "none"));
  }

  /** In this order, no container can come back while its data is moved. */
  @Override
  public void clear() {
    MemberRecoverScripts.stopEtcd(host());
    run.await(
        Wait.named("etcd stopped on " + labelOf(host()), STOP_LIMIT),
        () ->
            MemberRecoverScripts.runsEtcd(host())
                ? Poll.notYet("etcd still runs")
                : Poll.done(true));
    runChecked(
        host(), "moving the learner's data aside", DataDirectoryScripts.moveLearnerAside(paths));
  }

  /** Removes the settings of earlier joins, because the script only appends. */
  void prepareScript() {
    prepareHost();
    rewrite(EtcdConf.FILE, EtcdConf::withoutBlocks);
    if (seen.scripts().joinsByEnvironment()) {
      rewrite(MemberRecoverHost.ENVIRONMENT, EtcdConf::withoutExports);
    }
  }

  private void prepareHost() {
    MemberRecoverScripts.prepare(host(), seen.fence());
    if (seen.fence().isPresent()) {
      PodGroup.startKubelet(host());
    }
  }

  @Override
  public void start(List<String> initialCluster) {
    prepareHost();
    removeStrayBlock();
    JoiningMember member = seen.joining();
    if (seen.scripts().joinsByEnvironment()) {
      rewrite(
          MemberRecoverHost.ENVIRONMENT,
          text ->
              EtcdConf.lists(text, initialCluster)
                  ? text
                  : EtcdConf.withExports(text, initialCluster));
    } else {
      rewrite(
          EtcdConf.FILE,
          text ->
              EtcdConf.lists(text, initialCluster)
                  ? text
                  : EtcdConf.withBlock(
                      text, member.name(), member.peerUrl().toString(), initialCluster));
    }
    MemberRecoverScripts.startEtcd(host());
  }

  /** An earlier release may have begun this run. */
  private void removeStrayBlock() {
    if (seen.scripts().hasStrayBlock()) {
      rewrite(EtcdConf.FILE, EtcdConf::withoutBlocks);
    }
  }

  private void rewrite(String file, UnaryOperator<String> edit) {
    String old = host().read(file).map(bytes -> new String(bytes, UTF_8)).orElse("");
    String wanted = edit.apply(old);
    if (!wanted.equals(old)) {
      MemberRecoverScripts.write(host(), file, wanted);
    }
  }

  @Override
  public OptionalLong received() {
    return HostData.received(host(), MemberRecoverHost.DATA);
  }

  @Override
  public void settled() {
    removeStrayBlock();
    MemberRecoverScripts.tidy(host());
    seen.fence().ifPresent(folder -> OpenShift41Fence.liftAfterJoin(host(), folder));
  }

  @Override
  public void undo() {
    clear();
  }

  private RemoteHost host() {
    return seen.joining().host();
  }

  @Override
  public String toString() {
    return "etcd's pod on " + labelOf(host());
  }
}
