package io.clusterrecovery.etcd.internal.platform.openshift4;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.RemoteFile;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TransferProgress;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.testkit.FakeHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A master of OpenShift 4 in memory: what the scripts of a restore do to it, and what its pods do
 * with its data then. Its caller can be killed after any of its commands.
 */
final class FakeMaster implements RemoteHost {
  static final String USUAL = pod("etcdctl", "etcd", "etcd-metrics");
  static final String OF_CLUSTER_RESTORE = pod("etcd");
  static final String OF_QUORUM_RESTORE = pod("etcd", "etcd-readyz");
  static final String OLD = "old";
  static final String RESTORED = "restored";
  static final String FORCED = "forced";

  /** The caller was killed. */
  static final class KilledException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final String REVISION = "/etc/kubernetes/static-pod-resources/etcd-pod-7";

  /** Whatever is asked without changing anything. */
  private static final List<String> LOOKS =
      List.of(
          OpenShift4Facts.SCRIPT,
          BumpSwitch.SCRIPT,
          "state=kubelet",
          OpenShift4HostScripts.RUNNING,
          "--initial-cluster-token");

  final Map<String, String> files = new TreeMap<>();
  final List<String> acts = new ArrayList<>();
  String data = OLD;
  String kept = "";
  String variable = "";
  boolean kubelet = true;
  boolean image = true;
  boolean litter;
  boolean serving;
  boolean saved;

  private final String version;
  private final FakeHost host = FakeHost.named("m0");
  private int killedAfter = Integer.MAX_VALUE;

  FakeMaster(String version) {
    this.version = version;
    OpenShift4Files.USERS.forEach(name -> files.put(MANIFESTS + name, pod(name)));
    files.put(MANIFESTS + OpenShift4Files.ETCD, USUAL);
    files.put(REVISION + "/" + OpenShift4Files.ETCD, USUAL);
    host.on("");
    host.on("inventory.sh")
        .does(look ->
            out(
                PrintedInventory.of(
                    argument(look, 0).contains("kubelet") ? kubeletState() : "",
                    look.arguments().stream().skip(4).toArray(String[]::new))));
    host.on("--initial-cluster-token")
        .does(look ->
            out("data=yes\nfree=99999999999\nrun_free=99999999999\n" + old() + "looked=yes"));
    host.on("/dev/tcp/").prints("0 open\n1 open\n2 open\nasked\n");
    host.on("certificates.sh").prints("now=0\n");
    host.on(OpenShift4Facts.SCRIPT).does(look -> out(facts()));
    act("rm -f \"$folder/$name\"", "manifests aside", this::aside);
    act("rm -f \"$aside/$name\"", "manifests back", this::back);
    act(OpenShift4HostScripts.END, "end", command -> stop());
    host.on(OpenShift4HostScripts.RUNNING).does(this::running);
    act("systemctl start --no-block", "start kubelet", command -> start());
    act(OpenShift4HostScripts.PULL, "pull", command -> image = true);
    act(OpenShift4HostScripts.SAVE, "cluster-backup.sh", command -> {});
    act(OpenShift4HostScripts.MARK, "mark", command -> saved = true);
    act(OpenShift4HostScripts.MOVE_DATA, "move data", command -> moveData());
    act("copy of the etcd data directory", "copy data", command -> kept = data);
    act(OpenShift4HostScripts.TIDY, "tidy", command -> litter = false);
    act(
        OpenShift4HostScripts.RUN,
        "script",
        command -> script(argument(command, 0), argument(command, 1)));
    host.on(BumpSwitch.SCRIPT).prints(version.equals("4.16") ? "yes\n" : "");
    act(OpenShift4HostScripts.PLACE, "place", command -> place(USUAL));
    act(OpenShift4HostScripts.CLEAN, "clean", command -> saved = false);
    act(OpenShift4HostScripts.MOVE_BACK, "move back", command -> moveBack());
    act("restored, moved aside by a rollback", "move out", command -> data = "");
  }

  private static String pod(String... containers) {
    StringBuilder text = new StringBuilder("kind: Pod\nspec:\n  containers:\n");
    for (String name : containers) {
      text.append("  - {name: ").append(name).append(", image: quay.test/etcd@sha256:1}\n");
    }
    return text.toString();
  }

  /** Lets the caller be killed once that many of its commands have changed something. */
  FakeMaster killingAfter(int changes) {
    killedAfter = changes;
    return this;
  }

  /** As after a loss of power: the kubelet starts with the host. */
  void reboot() {
    stop();
    start();
  }

  /** Lets it show which run has fenced it. */
  void fencedBy(String runFolder) {
    host.on(FenceRecord.FIND).prints(runFolder + "\n");
  }

  String etcdManifest() {
    return files.getOrDefault(MANIFESTS + OpenShift4Files.ETCD, "");
  }

  private void act(String words, String name, Consumer<Command> what) {
    host.on(words)
        .does(command -> {
          what.accept(command);
          acts.add(name);
          return out("");
        });
  }

  private String kubeletState() {
    return kubelet ? "ActiveState=active" : "ActiveState=inactive";
  }

  private String facts() {
    String common =
        """
        release=%s
        script=cluster-backup.sh
        script=cluster-restore.sh
        script=quorum-restore.sh
        ETCD_IMAGE=quay.test/etcd@sha256:1
        NODE_m0_IP=10.0.0.4
        NODE_m0_ETCD_NAME=m0
        NODE_m0_ETCD_URL_HOST=10.0.0.4
        address=10.0.0.4
        revision=%s
        usual=%s/etcd-pod.yaml
        looked=yes
        """
            .formatted(version, REVISION, REVISION);
    return common
        + (image ? "image=yes\n" : "")
        + (data.isEmpty() ? "" : "member=yes\n")
        + (litter ? "litter=member-removed-archive-1\n" : "")
        + (kept.isEmpty() ? "" : "moved=yes\n")
        + (saved ? "saved=yes\n" : "");
  }

  private String old() {
    return (data.isEmpty() ? "" : "member=yes\n") + (kept.isEmpty() ? "" : "moved=yes\n");
  }

  private void aside(Command command) {
    String to = argument(command, 1) + "/";
    for (String name : names(command)) {
      String there = files.remove(MANIFESTS + name);
      if (there != null) {
        files.putIfAbsent(to + name, there);
      }
    }
  }

  private void back(Command command) {
    String from = argument(command, 1) + "/";
    for (String name : names(command)) {
      Optional.ofNullable(files.remove(from + name)).ifPresent(m -> files.put(MANIFESTS + name, m));
    }
    if (kubelet) {
      start();
    }
  }

  private static List<String> names(Command command) {
    return command.arguments().subList(6, command.arguments().size());
  }

  private static String argument(Command command, int index) {
    return command.arguments().get(4 + index);
  }

  private void stop() {
    kubelet = false;
    serving = false;
  }

  /** Imitates the effect of etcd's pod on the data, by its kind. */
  private void start() {
    kubelet = true;
    if (etcdManifest().equals(OF_CLUSTER_RESTORE)) {
      serving = data.isEmpty();
      data = data.isEmpty() ? RESTORED : data;
    } else if (etcdManifest().equals(OF_QUORUM_RESTORE)) {
      serving = true;
      data = FORCED;
    } else {
      serving = !etcdManifest().isEmpty() && !data.equals(OLD) && !data.isEmpty();
    }
  }

  private CommandResult running(Command command) {
    String name = argument(command, 1);
    String manifest = name.startsWith("etcd") ? OpenShift4Files.ETCD : name + "-pod.yaml";
    boolean there = files.getOrDefault(MANIFESTS + manifest, "").contains(name);
    return out(kubelet && there ? "c0ffee\n" : "");
  }

  private void moveData() {
    if (kept.isEmpty()) {
      kept = data.isEmpty() ? "none" : data;
      data = "";
    }
  }

  private void moveBack() {
    data = kept;
    kept = "";
  }

  private void script(String name, String given) {
    variable = given;
    if (kubelet) {
      throw new IllegalStateException("the script would wait for containers");
    }
    if (name.equals("quorum-restore.sh")) {
      place(OF_QUORUM_RESTORE);
      return;
    }
    if (litter || !data.isEmpty()) {
      throw new IllegalStateException("the folder is not empty");
    }
    place(OF_CLUSTER_RESTORE);
    if (version.equals("4.16")) {
      OpenShift4Files.USERS.forEach(user -> files.put(MANIFESTS + user, pod(user) + "# backup"));
    }
  }

  private void place(String manifest) {
    files.put(MANIFESTS + OpenShift4Files.ETCD, manifest);
  }

  private static CommandResult out(String text) {
    return new CommandResult(0, text, "", Duration.ZERO);
  }

  private void mayDie(Command command) {
    String text = String.join(" ", command.arguments());
    if (LOOKS.stream().noneMatch(text::contains) && --killedAfter == 0) {
      throw new KilledException();
    }
  }

  @Override
  public String name() {
    return host.name();
  }

  @Override
  public CommandResult run(Command command) {
    CommandResult result = host.run(command);
    mayDie(command);
    return result;
  }

  @Override
  public DetachedCommand start(String job, Command command) {
    DetachedCommand started = host.start(job, command);
    mayDie(command);
    return started;
  }

  @Override
  public Optional<DetachedCommand> find(String job) {
    return host.find(job);
  }

  @Override
  public Optional<byte[]> read(String path) {
    return Optional.ofNullable(files.get(path))
        .map(text -> text.getBytes(UTF_8))
        .or(() -> host.read(path));
  }

  @Override
  public RemoteFile upload(Upload upload, Consumer<TransferProgress> progress) {
    return host.upload(upload, progress);
  }

  @Override
  public RemoteFile download(String path, Path to, Consumer<TransferProgress> progress) {
    return host.download(path, to, progress);
  }

  @Override
  public Tunnel tunnel(String to, int port) {
    return host.tunnel(to, port);
  }

  @Override
  public void close() {
    host.close();
  }
}
