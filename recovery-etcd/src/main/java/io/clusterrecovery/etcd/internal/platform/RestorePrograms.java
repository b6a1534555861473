package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Programs;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.internal.shared.Setting;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The restore tool and etcd's own program on a survivor, as a restore finds or brings them. */
final class RestorePrograms {
  private final CheckedHost survivor;
  private final Optional<TemporaryTool> brought;
  private final Programs own;
  private RestoreTool tool;

  private RestorePrograms(CheckedHost survivor, Optional<TemporaryTool> brought, Programs own) {
    this.survivor = survivor;
    this.brought = brought;
    this.own = own;
    this.tool = survivor.facts().tool();
  }

  /**
   * Looks for them.
   *
   * @param given a tool on this machine, which is used instead of the host's
   * @param withEtcd whether the restore would start an isolated etcd
   */
  static RestorePrograms find(CheckedHost survivor, Optional<Path> given, boolean withEtcd) {
    boolean lacksTool = given.isEmpty() && survivor.facts().tool().path().isEmpty();
    Programs own =
        withEtcd || lacksTool ? survivor.etcd().programs(survivor.paths()) : Programs.NONE;
    return new RestorePrograms(
        survivor,
        lacksTool ? own.tool() : given.map(file -> new UploadedTool(file, survivor.paths().tool())),
        own);
  }

  Optional<Version> version() {
    return own.version();
  }

  boolean hasTool() {
    return brought.isPresent() || !survivor.facts().tool().path().isEmpty();
  }

  /** {@return whether revisions are known to be raised} */
  boolean raisesRevisions() {
    return brought.map(TemporaryTool::raisesRevisions).orElse(tool.raisesRevisions());
  }

  /** {@return why there is no tool, or why it would not run} */
  List<Refusal> toolRefusals() {
    String host = labelOf(survivor.host());
    HostFacts facts = survivor.facts();
    if (brought.isEmpty()) {
      return RestorePrerequisites.toolRefusals(host, facts);
    }
    Optional<Refusal> noexec =
        facts
            .obstacles()
            .againstCopy(
                host,
                "The restore tool",
                "Or install etcdutl in /usr/local/bin there, and give none with %s."
                    .formatted(Setting.TOOLS))
            .filter(any -> !survivor.swap().isDone());
    return Stream.concat(brought.get().refusals().stream(), noexec.stream()).toList();
  }

  /** {@return why no {@link IsolatedEtcd} can run on the host, as a clause} */
  Optional<String> whyNoIsolatedEtcd() {
    String host = labelOf(survivor.host());
    Optional<String> noexec = survivor.facts().obstacles().noexec();
    if (own.etcd().isEmpty()) {
      return Optional.of("the SDK cannot get at etcd's program on " + host);
    }
    if (own.copying().isPresent() && noexec.isPresent()) {
      return Optional.of("%s is mounted with noexec on %s".formatted(noexec.get(), host));
    }
    return survivor.facts().canIsolate()
        ? Optional.empty()
        : Optional.of("'unshare --net' does not work for root on " + host);
  }

  void describeTool(Plan.Builder plan) {
    plan.fact("restore tool", brought.map(TemporaryTool::origin).orElse(tool.path()));
    if (brought.isPresent() && !raisesRevisions()) {
      plan.note("The SDK checks on the host whether the uploaded restore tool can bump revisions.");
    }
  }

  /** {@return whether the tool can be had only while etcd runs} */
  boolean needsRunningEtcd() {
    return brought.filter(TemporaryTool::needsRunningEtcd).isPresent();
  }

  /** {@return the copy of the tool to the host, if it needs one} */
  Actions bringTool() {
    Change copy =
        change(
            survivor.host(), "copy-tool", "copy etcdutl", "not there", "deleted after the restore");
    return brought
        .map(temporary -> Actions.of(copy, run -> tool = temporary.install(survivor.host(), run)))
        .orElse(Actions.NONE);
  }

  /** {@return the copy of etcd's program out of its image, if it is in one} */
  Actions bringEtcd() {
    Change copy =
        change(
            survivor.host(),
            "copy-etcd",
            "copy etcd's program from its image",
            "not there",
            "deleted after the restore");
    return own.copying().map(copying -> Actions.of(copy, copying)).orElse(Actions.NONE);
  }

  /** {@return the tool, once it was brought} */
  RestoreTool tool() {
    return tool;
  }

  IsolatedEtcd isolated(String memberName, URI peerUrl) {
    return new IsolatedEtcd(
        survivor.host(),
        own.etcd().orElseThrow(),
        survivor.etcd().settings().orElseThrow(),
        memberName,
        peerUrl);
  }

  /** {@return the removal of what was brought} */
  Actions removal() {
    return Actions.unplanned(run -> remove(survivor.host(), survivor.paths()))
        .onlyIf(brought.isPresent() || own.copying().isPresent());
  }

  static void remove(RemoteHost host, RestorePaths paths) {
    runChecked(
        host,
        "removing the programs of the restore",
        Command.of(
                "rm",
                "-f",
                "--",
                paths.tool(),
                paths.tool() + ".part",
                paths.etcd(),
                paths.etcd() + ".part")
            .asRoot());
  }
}
