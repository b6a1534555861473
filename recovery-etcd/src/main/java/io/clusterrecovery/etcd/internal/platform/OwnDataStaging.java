package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod.OldCluster;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.HostLog;
import io.clusterrecovery.etcd.internal.platform.OwnDataRules.Way;
import io.clusterrecovery.etcd.internal.storage.WalEnd;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.etcd.internal.storage.WalWriter;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a cluster of one from the data of a stopped member, beside that data, which is only read.
 * Each attempt begins anew, because an earlier copy may be older than the data. For one plan.
 *
 * <p>The copy's whole log is committed first. An entry above the stored commit index was either
 * acknowledged, or its client got no answer, so applying it is right in both cases.
 */
final class OwnDataStaging {
  /**
   * The id of a voter that only the replay has, because raft cannot remove its last one. Its entry
   * follows all of the member's own, so a database that lists it has them all.
   */
  private static final String LAST_VOTER = "1";

  private static final String IF_DAMAGED =
      "If the log is damaged, roll back, and restore from a copy of the database with %s, or restore from a snapshot."
          .formatted(Setting.DATABASE_COPY);

  private final OwnDataOrder order;
  private final CheckedHost survivor;
  private final RestorePrograms programs;
  private final RemoteHost host;
  private final RestorePaths paths;

  /** All members that the data has named so far, removed ones too. */
  private final Set<String> memberIds = new TreeSet<>();

  private @Nullable WalHead owner;
  private @Nullable Source source;

  /** A database with the whole log applied, or on its way there. */
  private record Source(String directory, HostDatabase database) {}

  /** Work that reads files on the host. */
  private interface Work {
    void run(RunContext run) throws IOException;
  }

  OwnDataStaging(OwnDataOrder order, CheckedHost survivor, RestorePrograms programs) {
    this.order = order;
    this.survivor = survivor;
    this.programs = programs;
    this.host = order.host();
    this.paths = survivor.paths();
  }

  /** {@return the changes that end with the new data beside the old} */
  Actions actions(Way way) {
    String member = paths.dataDir() + "/member";
    RestorePaths shown = paths.shown();
    if (way == Way.RESTORED) {
      return act("replay", "apply the whole log to a copy", member, shown.replay(), this::replay)
          .then(
              act(
                  "restore-aside",
                  "restore that copy without the old members, and try it",
                  "not there",
                  shown.restored(),
                  this::restore));
    }
    Actions force =
        act(
            "force",
            "start a separate etcd on the copy, with --force-new-cluster",
            "members without quorum",
            "one member",
            this::force);
    return act("copy", "copy the data", member, shown.restored(), this::copyForForce)
        .then(force.onlyIf(way == Way.FORCED));
  }

  private Actions act(String id, String what, String from, String to, Work work) {
    return Actions.of(
        change(host, id, what, from, to),
        run -> {
          try {
            work.run(run);
          } catch (IOException e) {
            throw run.failure(
                Code.FILE_UNREADABLE,
                "etcd's data on %s cannot be read: %s.".formatted(labelOf(host), FailureText.of(e)),
                IF_DAMAGED,
                e);
          }
        });
  }

  /** Removes what an earlier attempt has left, and reads the member's data. */
  private HostLog begin(RunContext run) throws IOException {
    RestoreCommand.end(host, run.runId());
    CopyLock.run(
        host,
        "removing the data of an earlier attempt",
        DataDirectoryScripts.DROP_ASIDE,
        paths.dataDir(),
        paths.restored(),
        paths.oldData());
    RestoredRevision.remove(host, run.runId());
    DataFiles files = DataFiles.on(host, paths.dataDir(), paths.dataDir() + DataFiles.USUAL_LOG);
    if (!(files.data() instanceof HostData.Of data)) {
      throw new IOException("it has no log that names its member");
    }
    owner = data.owner();
    read(paths.dataDir());
    return new HostLog(host, files.log().orElseThrow());
  }

  private HostDatabase read(String directory) throws IOException {
    HostDatabase database = HostDatabase.read(host, directory);
    memberIds.addAll(database.stored().ids());
    memberIds.addAll(database.stored().removed());
    source = new Source(directory, database);
    return database;
  }

  private void replay(RunContext run) throws IOException {
    HostLog log = begin(run);
    WalEnd end = log.end();
    // A leader can apply an entry before its own log has it, so the database can even be ahead.
    if (source().database().consistentIndex() >= end.last().index()) {
      run.line("The database has all that is in the log.");
      return;
    }
    copy(paths.replay(), run);
    log.in(paths.replay())
        .write(WalWriter.after(end).addVoter(LAST_VOTER).remove(owner().memberId()).commit());
    CommandResult ran = isolated().replay(paths.replay(), run);
    if (!read(paths.replay()).stored().ids().contains(LAST_VOTER)) {
      throw run.failure(
          Code.COMMAND_FAILED,
          "etcd has not applied the whole log on %s: %s."
              .formatted(labelOf(host), DataTrial.lastWords(ran)),
          IF_DAMAGED,
          null);
    }
    memberIds.remove(LAST_VOTER);
  }

  /** The restored member gets a new id, so its old one is removed too. */
  private void restore(RunContext run) {
    RestoreTool tool = programs.tool();
    HostDatabase database = source().database();
    long bump = Math.max(RestoreRecord.BUMP, order.gate().raisedRevision() - database.revision());
    String peerUrls =
        Stream.concat(
                Stream.of(order.peerUrl()), survivor.peerUrlsBesides(order.peerUrl()).stream())
            .map(URI::toString)
            .collect(Collectors.joining(","));
    List<String> alone =
        RestoreCommand.ofOneMember(
            HostDatabase.path(source().directory()),
            order.memberName(),
            peerUrls,
            "recovery-" + UUID.randomUUID());
    RestoreJob.restore(
        host, tool, RestoreCommand.raising(tool, paths.restored(), alone, bump), run);
    runChecked(
        host,
        "removing the copy of etcd's data",
        Command.of("rm", "-rf", "--", paths.replay()).asRoot());
    memberIds.add(owner().memberId());
    OldMemberGuard.write(host, paths.restored(), oldCluster(), run);
    finish(RestoredRevision.of(database.revision(), bump, tool), false, run);
  }

  /** {@code --force-new-cluster} drops what is not committed (server/etcdserver/bootstrap.go). */
  private void copyForForce(RunContext run) throws IOException {
    HostLog log = begin(run);
    String id = owner().memberId();
    WalWriter writer = WalWriter.after(log.end());
    if (source().database().members().stream()
        .anyMatch(own -> own.id().equals(id) && !own.peerUrls().contains(order.peerUrl()))) {
      writer.setPeerUrl(id, order.peerUrl());
    }
    copy(paths.restored(), run);
    log.in(paths.restored()).write(writer.commit());
    runChecked(host, "writing the copy to disk", Command.of("sync").asRoot());
    survivor.swap().own();
  }

  /**
   * A database of etcd 3.5 can still name members that were removed, so only present ones count.
   */
  private void force(RunContext run) {
    memberIds.retainAll(source().database().current().stream().map(EtcdMember::id).toList());
    memberIds.remove(owner().memberId());
    finish(source().database().revision(), true, run);
  }

  private void finish(long revision, boolean forced, RunContext run) {
    long tried =
        new DataTrial(oldCluster(), order.peerUrl(), revision, source().database().identity())
            .pass(isolated(), paths.restored(), forced, IF_DAMAGED, run);
    survivor.swap().own();
    RestoredRevision.write(host, run.runId(), tried);
  }

  private void copy(String to, RunContext run) {
    Command copy = HostScripts.sh(DataDirectoryScripts.COPY, paths.dataDir(), to);
    CommandResult result = RestoreJob.run(host, copy, run::line, run);
    if (!result.succeeded()) {
      throw run.failure(
          Code.COMMAND_FAILED,
          "The data of etcd could not be copied on %s: %s."
              .formatted(labelOf(host), result.summary()),
          "Correct the cause on that host.",
          null);
    }
  }

  private OldCluster oldCluster() {
    return new OldCluster(owner().clusterId(), List.copyOf(memberIds));
  }

  private IsolatedEtcd isolated() {
    return programs.isolated(order.memberName(), order.peerUrl());
  }

  private WalHead owner() {
    return requireNonNull(owner);
  }

  private Source source() {
    return requireNonNull(source);
  }
}
