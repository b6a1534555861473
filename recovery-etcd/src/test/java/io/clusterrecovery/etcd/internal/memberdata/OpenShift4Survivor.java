package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.etcd.GhostVoter;
import io.clusterrecovery.etcd.KubeadmObjects;
import io.clusterrecovery.etcd.OpenShift4Scripts;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A master of OpenShift 4, which loses quorum to members that never come. */
public final class OpenShift4Survivor implements AutoCloseable {
  private static final String NAME = "master-0";
  private static final String BACKUP = "/root/backup";
  private static final Duration RESTART_LIMIT = Duration.ofMinutes(3);
  private static final Duration PACE = Duration.ofMillis(500);

  private final EtcdLab lab;
  private final LabHost host;
  private final SshHost ssh;
  private final GhostVoter ghost;
  private final Path folder;

  private OpenShift4Survivor(EtcdLab lab, Path folder) {
    this.lab = lab;
    this.host = lab.lab.host(NAME);
    this.ssh = lab.ssh(host);
    this.ghost = new GhostVoter(lab, host);
    this.folder = folder;
  }

  public static OpenShift4Survivor start(OpenShift4Layout layout, Path folder) {
    return new OpenShift4Survivor(EtcdLab.openShift4(layout, NAME), folder);
  }

  public EtcdLab lab() {
    return lab;
  }

  public LabHost host() {
    return host;
  }

  public SshHost ssh() {
    return ssh;
  }

  public KubeadmObjects objects() {
    return new KubeadmObjects(lab.lab);
  }

  /** {@return the snapshot of a backup by the release's own script, beside its second file} */
  public Path backup() {
    host.script("/usr/local/bin/cluster-backup.sh --force " + BACKUP).orThrow();
    List<String> files = host.script("ls " + BACKUP).orThrow().lines().toList();
    files.forEach(name -> ssh.download(BACKUP + "/" + name, folder.resolve(name), bytes -> {}));
    return files.stream()
        .filter(name -> name.startsWith("snapshot"))
        .map(folder::resolve)
        .findFirst()
        .orElseThrow();
  }

  /** One of two voters is no majority. */
  public void loseQuorum() throws Exception {
    ghost.add();
  }

  public String etcdctl(String... arguments) throws Exception {
    return lab.etcdctl(List.of(host), arguments);
  }

  /** {@return how many usual pods of etcd run: a script's has no container for people} */
  public int usualPods() {
    return (int) containers("etcdctl").lines().count();
  }

  /** {@return the containers of that name that run, a line each} */
  public String containers(String name) {
    return host.script("crictl ps --label io.kubernetes.container.name=" + name + " -q").orThrow();
  }

  /** Ends etcd's container, and waits until the API works with the next one. */
  public void restartEtcd() throws Exception {
    String before = containers("etcd");
    host.run("crictl", "stop", before).orThrow();
    awaitOther("etcd", before);
    objects().awaitReady();
  }

  /**
   * Waits until the kubelet has started a container again.
   *
   * @param before the one that ran
   * @return the one that runs
   */
  public String awaitOther(String name, String before) {
    Wait wait = Wait.named("another container " + name, RESTART_LIMIT).every(PACE);
    return RunContext.standalone()
        .await(
            wait,
            () -> {
              String now = containers(name);
              return now.isEmpty() || now.equals(before)
                  ? Poll.<String>notYet(now.isEmpty() ? "it does not run" : "the old one runs")
                  : Poll.done(now);
            });
  }

  /** {@return the revision that etcd has reached} */
  public long revision() throws Exception {
    String read = etcdctl("get", "none", "--write-out=json");
    return Long.parseLong(read.replaceAll("(?s).*\"revision\":([0-9]+).*", "$1"));
  }

  /** {@return the settings of a restore, without what is restored} */
  public QuorumRestorerBuilder restorer(RemoteHost on, OpenShift4Scripts method) {
    return ghost.lostIn(
        QuorumRestorer.on(on)
            .oldMembersWatch(Duration.ofMillis(1))
            .safetySnapshotsIn(folder.resolve("safety"))
            .etcd(lab.cluster(host))
            .member(NAME, EtcdLab.peer(host))
            .method(method));
  }

  @Override
  public void close() {
    ssh.close();
    lab.close();
  }
}
