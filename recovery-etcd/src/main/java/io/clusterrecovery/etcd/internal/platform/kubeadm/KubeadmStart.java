package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Change;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.BootUnits;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.HostDataRules;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodHost;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.master.KubeadmPreflight;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A new member on a host that joins the control plane by kubeadm. */
public final class KubeadmStart implements Start {
  private final JoiningMember member;
  private final JoinSource source;
  private final KubeadmJob job;
  private final RestorePaths paths;
  private final RunContext run;
  private final Optional<String> leftover;
  private final Optional<JoinModel> model;
  private Optional<Duration> syncLimit = Optional.empty();
  private JoinSource.@Nullable Made made;

  private KubeadmStart(
      JoiningMember member,
      JoinSource source,
      Optional<JoinModel> model,
      RestorePaths paths,
      RunContext run,
      Optional<String> leftover) {
    this.member = member;
    this.source = source;
    this.model = model;
    this.job = new KubeadmJob(member.host(), member.name());
    this.paths = paths;
    this.run = run;
    this.leftover = leftover;
  }

  public static Start prepare(
      JoiningMember member,
      JoinSource source,
      Optional<JoinModel> model,
      String dataDirectory,
      RunContext run,
      Plan.Builder plan) {
    RemoteHost host = member.host();
    String folder = RunFolder.of(run.runId());
    HostFacts facts = HostFacts.of(host, dataDirectory, Urls.host(member.peerUrl()), folder);
    PeerNameRules.refusals(labelOf(host), facts, member.peerUrl()).forEach(plan::refuse);
    RestorePaths paths = RestorePaths.of(dataDirectory, folder, facts.runFolderOnSameDevice());
    KubeadmHost seen = KubeadmHost.of(member, dataDirectory);
    seen.refusals().forEach(plan::refuse);
    if (seen.starts()) {
      DataMounts.judge(host, dataDirectory, DataFate.MOVED, plan);
      plan.note(
          "kubeadm finds member %s by its peer URL, so it does not add another member. It promotes the member as soon as etcd allows that, even if another voter is not healthy."
              .formatted(member.name()));
      model.ifPresentOrElse(
          old -> old.describe(List.of(member), source, plan),
          () ->
              plan.warn(
                  "%s gets only the settings in kubeadm's configuration. If the other masters have edits by hand, such as encryption, name one of them %s."
                      .formatted(member.name(), Setting.JOIN_LIKE)));
      if (source.master().isEmpty()) {
        plan.remains(
            "Revoke the token of your join configuration with 'kubeadm token delete' when all new masters have joined.");
      }
    }
    if (member.stage() == Stage.NEW) {
      if (!seen.runsEtcd() && !seen.mayBeReset()) {
        KubeadmHost.takenClientPort(host, List.of("localhost", Urls.host(member.peerUrl())))
            .ifPresent(plan::refuse);
      }
      PreflightTrial.check(member, source).ifPresent(plan::refuse);
      JoinEndpoint.of(member, source.master()).judge(plan);
    }
    return new KubeadmStart(member, source, model, paths, run, seen.leftover());
  }

  /** {@return what keeps a host from joining, whatever the state of the cluster} */
  public static List<Refusal> check(String member, RemoteHost host) {
    return KubeadmHost.check(member, host);
  }

  /** {@return the same, and the refusal of unreadable data that no join of the SDK has written} */
  public static List<Refusal> checkNew(String member, RemoteHost host, String dataDirectory) {
    Optional<Refusal> unreadable =
        HostDataRules.againstUnreadable(labelOf(host), member, HostData.on(host, dataDirectory));
    Optional<Refusal> data =
        unreadable.isPresent() && !new KubeadmJob(host, member).exists()
            ? unreadable
            : Optional.empty();
    return Stream.concat(check(member, host).stream(), data.stream()).toList();
  }

  /** {@return why the cluster would not let this host join now} */
  public static List<Refusal> checkEndpoint(KubeadmMaster master, RemoteHost host, String address) {
    return Stream.concat(
            master.checkStableEndpoint().stream(),
            new JoinEndpoint(host, address, List.of(), Optional.of(master)).check().stream())
        .toList();
  }

  @Override
  public void awaitReady() {
    JoinEndpoint.of(member, source.master()).await(run);
  }

  /** etcd gets the old master's manifest, unless the caller may have patches. */
  @Override
  public OptionalLong quota() {
    return source.master().isEmpty()
            || new String(source.settings(member).reveal(), UTF_8).contains("patches")
        ? OptionalLong.empty()
        : model.flatMap(JoinModel::readQuota).stream().mapToLong(DatabaseQuota::bytes).findFirst();
  }

  @Override
  public void limitSync(Duration limit) {
    syncLimit = Optional.of(limit);
  }

  @Override
  public Optional<Change> clearing() {
    return leftover.map(what ->
        Change.of(
            "grow/old-data/" + host().name(),
            "move old etcd data aside, and run kubeadm reset",
            member.name(),
            what,
            "none"));
  }

  @Override
  public void clear() {
    reset(true);
  }

  /** Continues a join that an earlier attempt has started. */
  @Override
  public void start(List<String> initialCluster) {
    if (job.exists()) {
      return;
    }
    Optional<Refusal> against = JoinConfigurationRules.against(made().text(), member);
    InnerSteps.requireNone(against.stream().toList(), run);
    job.start(
        model
            .map(old -> old.setUp(member, made().text(), initialCluster, paths, syncLimit, run))
            .orElse(made().text()),
        paths.dataDir(),
        made().invitation(),
        JoinEndpoint.of(member, source.master()).findOwn());
  }

  @Override
  public Optional<String> failure() {
    return job.result()
        .filter(result -> !result.succeeded())
        .map(result ->
            KubeadmPreflight.describe(KubeadmPreflight.failuresIn(result))
                .orElse("kubeadm join ended with " + result.summary()));
  }

  /** As long as it runs: its own promotion fails for good when another comes between its tries. */
  @Override
  public boolean promotes() {
    return Reading.of(() -> job.result().isEmpty())
        .orNote("whether kubeadm join still runs")
        .orElse(true);
  }

  @Override
  public OptionalLong received() {
    return HostData.received(host(), paths.dataDir());
  }

  /**
   * kubeadm starts the kubelet, and only warns if its unit is disabled (ServiceCheck in
   * cmd/kubeadm/app/preflight/checks.go).
   */
  @Override
  public void settled() {
    BootUnits.enable(job.host(), List.of("kubelet"));
  }

  @Override
  public void undo() {
    reset(false);
  }

  /** In this order, no container can come back while its data is moved. */
  private void reset(boolean keepFiles) {
    source.master().ifPresent(this::revoke);
    job.stop();
    new StaticPodHost(host(), StaticPodFiles.of(host(), paths.runFolder())).stopWithOrphans(run);
    runChecked(
        host(), "moving the learner's data aside", DataDirectoryScripts.moveLearnerAside(paths));
    SetUpCopy.undo(host(), paths.runFolder());
    Reading<List<String>> irreplaceable =
        Reading.find(() -> model.map(old -> old.findIrreplaceable(host())));
    job.reset(
        paths.runFolder() + "/before-reset",
        keepFiles || irreplaceable instanceof Reading.Failed,
        irreplaceable.orNote("which certificates to put back from before-reset").orElse(List.of()),
        criSocket());
  }

  /** A token that stays is no reason to leave the host half joined. */
  private void revoke(KubeadmMaster master) {
    made = null;
    String byHand = KubeadmMaster.revokeByHand(member.name());
    try {
      master.revoke(member.name());
      run.resolved(byHand);
    } catch (RecoveryException e) {
      run.line("The join token could not be revoked: " + e.found());
      run.remains(byHand);
    }
  }

  /** A configuration that cannot be had any more leaves it to kubeadm to find the socket. */
  private Optional<String> criSocket() {
    try {
      return JoinConfigurationRules.criSocket(
          source.master().isPresent() ? source.settings(member) : made().text());
    } catch (RuntimeException e) {
      run.line(
          "The configuration for kubeadm join could not be read for its criSocket: "
              + FailureText.of(e));
      return Optional.empty();
    }
  }

  /** Made once, since it may make a token. */
  private JoinSource.Made made() {
    if (made == null) {
      made = source.configuration(member);
    }
    return made;
  }

  private RemoteHost host() {
    return member.host();
  }

  /** As the report names it. */
  @Override
  public String toString() {
    return "kubeadm join on " + labelOf(host());
  }
}
