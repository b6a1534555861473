package io.clusterrecovery.drill.processes;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * etcd as a plain process: a platform of one's own, in the two interfaces that the SDK asks for.
 * etcd runs in the folder of its {@link FolderHost}.
 */
final class ProcessEtcd implements RestoreMethod, MemberStarter {
  /** A number that is left from earlier may be that of another process by now. */
  private static final String RUNS =
      """
      cd "$1"
      runs() {
        pid=$(cat etcd.pid 2> /dev/null) && grep -qsF -- "--data-dir=$PWD/" "/proc/$pid/cmdline"
      }
      """;

  /** Whoever was killed after the start, and goes on, finds it running. */
  private static final String START =
      RUNS
          + """
          set -eu
          ! runs || exit 0
          shift
          echo "started etcd" >> done.log
          setsid "$@" < /dev/null >> etcd.log 2>&1 &
          echo $! > etcd.pid
          """;

  /** etcd without quorum has nothing to hand over, so it need not end politely. */
  private static final String STOP =
      RUNS
          + """
          runs || exit 0
          kill -s KILL "$pid" 2> /dev/null
          while runs; do sleep 0.05; done
          """;

  /** Between its two moves there is no data at all, and what was restored is still beside it. */
  private static final String MOVE_IN =
      """
      set -eu
      [ ! -e "$1/data" ] || mv -T "$1/data" "$2/old-data"
      mv -T "$2/restored" "$1/data"
      echo "moved restored data in" >> "$1/done.log"
      """;

  private static final String MOVED_IN =
      """
      [ -e "$1/old-data" ] && [ ! -e "$1/restored" ]
      """;

  private static final String MOVE_ASIDE =
      """
      set -eu
      mkdir -p "$2"
      mv -T "$1/data" "$2/data-$(date +%s%N)"
      """;

  private final EtcdPrograms programs;

  ProcessEtcd(EtcdPrograms programs) {
    this.programs = programs;
  }

  /** Starts a member of a cluster that is being founded, or joined. */
  void start(RemoteHost host, String member, URI peerUrl, String cluster, String state) {
    String ip = MasterIdentity.hostOf(peerUrl);
    String clientUrl = "http://" + ip + ":" + programs.clientPort();
    List<String> etcd =
        List.of(
            programs.etcd(),
            "--name=" + member,
            "--data-dir=" + folder(host) + "/data",
            "--listen-client-urls=" + clientUrl,
            "--advertise-client-urls=" + clientUrl,
            "--listen-peer-urls=" + peerUrl,
            "--initial-advertise-peer-urls=" + peerUrl,
            "--initial-cluster=" + cluster,
            "--initial-cluster-state=" + state);
    run(host, START, etcd.toArray(String[]::new));
  }

  /** Ends a member as a loss of power does. */
  void kill(RemoteHost host) {
    run(host, STOP);
  }

  private static CommandResult run(RemoteHost host, String script, String... arguments) {
    String[] all = new String[arguments.length + 4];
    all[0] = "-c";
    all[1] = script;
    all[2] = "sh";
    all[3] = folder(host);
    System.arraycopy(arguments, 0, all, 4, arguments.length);
    CommandResult result = host.run(Command.of("sh", all));
    if (!result.succeeded()) {
      throw new IllegalStateException(host.name() + ": " + result.summary());
    }
    return result;
  }

  private static String folder(RemoteHost host) {
    return ((FolderHost) host).folder().toString();
  }

  private static String runFolder(RemoteHost host, RunContext run) {
    return folder(host) + "/var/lib/cluster-recovery/" + run.runId();
  }

  // ---- RestoreMethod ----------------------------------------------------------------------------

  @Override
  public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
    RemoteHost host = order.host();
    Change restore = change("restore", "restore the snapshot beside the data", host, "none", "new");
    Change start = change("start", "start etcd", host, "its own data", "the restored data");
    String aside = runFolder(host, run);
    boolean raises = programs.raisesRevisions();
    boolean inPlace = host.run(Command.of("sh", "-c", MOVED_IN, "sh", aside)).succeeded();
    if (!inPlace) {
      plan.change(restore);
      order.gate().changes().forEach(plan::change);
    }
    plan.change(start);
    return new Restoration() {
      @Override
      public boolean inPlace() {
        return inPlace;
      }

      @Override
      public boolean serving() {
        return true;
      }

      @Override
      public boolean raisesRevisions() {
        return raises;
      }

      @Override
      public void carryOut(RunContext acting) {
        if (!inPlace) {
          acting.change(restore, () -> restoreBeside(order, aside, raises));
          order.gate().pass(acting);
        }
        order.gate().passBeforeStart(acting);
        acting.change(start, () -> startRestored(order, aside, inPlace));
      }
    };
  }

  private void restoreBeside(Order order, String aside, boolean raises) {
    RemoteHost host = order.host();
    String snapshot = aside + "/snapshot.db";
    host.upload(Upload.of(order.snapshot().file(), snapshot), progress -> {});
    List<String> restore =
        new ArrayList<>(
            List.of(
                aside,
                programs.restorer().toString(),
                "snapshot",
                "restore",
                snapshot,
                "--data-dir=" + aside + "/restored",
                "--name=" + order.memberName(),
                "--initial-cluster=" + order.memberName() + "=" + order.peerUrl(),
                "--initial-advertise-peer-urls=" + order.peerUrl(),
                "--initial-cluster-token=" + order.token()));
    if (raises) {
      restore.addAll(List.of("--bump-revision=" + order.revisionBump(), "--mark-compacted"));
    }
    run(host, "rm -rf \"$2/restored\" && shift 2 && exec \"$@\"", restore.toArray(String[]::new));
  }

  private void startRestored(Order order, String aside, boolean inPlace) {
    RemoteHost host = order.host();
    if (!inPlace) {
      kill(host);
      run(host, MOVE_IN, aside);
    }
    String cluster = order.memberName() + "=" + order.peerUrl();
    start(host, order.memberName(), order.peerUrl(), cluster, "new");
  }

  /** Nothing here caches what etcd has. */
  @Override
  public Consumer<RunContext> prepareRestart(
      RemoteHost host, boolean revisionsRaised, RunContext run, Plan.Builder plan) {
    return nothing -> {};
  }

  @Override
  public Optional<String> dataDirectory(RemoteHost host) {
    return Optional.of(folder(host) + "/data");
  }

  // ---- MemberStarter ----------------------------------------------------------------------------

  @Override
  public Start prepareStart(JoiningMember member, RunContext run, Plan.Builder plan) {
    RemoteHost host = member.host();
    if (member.stage() == Stage.NEW
        && host.run(Command.of("test", "-e", folder(host) + "/data")).succeeded()) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "%s has data of an earlier etcd.".formatted(host.name()),
          "Take a new host.");
    }
    return new Start() {
      @Override
      public void start(List<String> initialCluster) {
        ProcessEtcd.this.start(
            host, member.name(), member.peerUrl(), String.join(",", initialCluster), "existing");
      }

      @Override
      public void undo() {
        kill(host);
        run(host, MOVE_ASIDE, runFolder(host, run));
      }
    };
  }

  private static Change change(String id, String what, RemoteHost host, String from, String to) {
    return Change.of("restore/" + id + "@" + host.name(), what, host.name(), from, to);
  }

  @Override
  public String toString() {
    return "etcd as a process";
  }
}
