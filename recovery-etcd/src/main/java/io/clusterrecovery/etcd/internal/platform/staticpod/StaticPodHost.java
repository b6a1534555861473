package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.host.ManifestMoves;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.UnitState;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodProcesses.PodProcess;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The static pods of a control plane that kubeadm has set up, found by their processes. */
public final class StaticPodHost {
  private static final Duration STOP_LIMIT = Duration.ofMinutes(5);
  private static final Duration START_LIMIT = Duration.ofMinutes(10);
  private static final Duration PACE = Duration.ofMillis(300);

  private final RemoteHost host;
  private final StaticPodFiles files;

  public StaticPodHost(RemoteHost host, StaticPodFiles files) {
    this.host = host;
    this.files = files;
  }

  void moveAside() {
    moves().aside(withEtcd());
  }

  void moveBack(List<String> names) {
    moves().back(names);
  }

  public PodGroup group() {
    return new PodGroup(moves(), withEtcd(), this::stop);
  }

  /** Writes a manifest of this run's own in the place of one that was moved aside. */
  void place(String name, String text) {
    runChecked(
        host,
        "writing the manifest " + name,
        HostScripts.sh(StaticPodScripts.PLACE, files.folder(), name)
            .asRoot()
            .stdin(Secret.of(text)));
  }

  /** As {@link #stop(RunContext)}, after it was written down how the kubelet was. */
  void stop(String noted, RunContext run) {
    group().noteKubelet(noted);
    stop(run);
  }

  /** Ends every container of the control plane; when it returns none is left or can come. */
  public void stop(RunContext run) {
    stop(run, found -> found.of(files));
  }

  /** Likewise, and also ends those whose manifests are gone. */
  public void stopWithOrphans(RunContext run) {
    stop(run, StaticPodProcesses::all);
  }

  private void stop(RunContext run, Function<StaticPodProcesses, List<PodProcess>> which) {
    end(which.apply(StaticPodProcesses.on(host)));
    run.await(
        Wait.named("control plane stopped on " + labelOf(host), STOP_LIMIT).every(PACE),
        () -> {
          List<PodProcess> left = which.apply(StaticPodProcesses.on(host));
          if (left.isEmpty()) {
            return Poll.done(true);
          }
          end(left);
          return Poll.notYet(
              "these processes still run: " + left.stream().map(PodProcess::pid).toList());
        });
  }

  /**
   * Ends every container of the control plane, and waits until the kubelet has started each again.
   */
  public void restart(RunContext run) {
    stop(run);
    startKubelet();
    files.manifests().values().forEach(manifest -> awaitNew(manifest, run));
  }

  void startKubelet() {
    PodGroup.startKubelet(host);
  }

  /** Waits until the container of a manifest runs. After {@link #stop}, that is a new one. */
  void awaitNew(PodManifest manifest, RunContext run) {
    String what = "new container of " + manifest.command().get(0) + " on " + labelOf(host);
    ComponentWatch.ofPrograms(host, manifest.command().get(0))
        .await(
            run,
            Wait.named(what, START_LIMIT).every(PACE),
            () -> {
              String id = container(manifest);
              return id.isEmpty() ? Poll.notYet("no container runs") : Poll.done(id);
            });
  }

  /** Puts etcd's own manifest back, and waits until the kubelet has started it. */
  void startEtcd(RunContext run) {
    moveBack(List.of(StaticPodFiles.ETCD));
    startKubelet();
    awaitNew(files.etcd().orElseThrow(), run);
  }

  /** {@return the start of etcd's clients, after the restored etcd was verified} */
  public Actions usersBack() {
    List<String> users = files.users();
    return Actions.of(
            PodGroup.usersBack(host, files.folder(), users),
            run -> {
              moveBack(users);
              users.forEach(name -> awaitNew(requireNonNull(files.manifests().get(name)), run));
            })
        .onlyIf(!users.isEmpty());
  }

  /** {@return how manifests and kubelet are, as the end of a sentence} */
  String state() {
    String kubelet = "kubelet is " + UnitState.of(host, "kubelet").activeState();
    return files.isAnyAside(host)
        ? "manifests of the control plane are in " + files.aside() + ", " + kubelet
        : kubelet;
  }

  /** The id of the container that runs a manifest now; empty if none does. */
  private String container(PodManifest manifest) {
    return StaticPodProcesses.on(host).running(manifest).map(PodProcess::container).orElse("");
  }

  /** The log of the manifest's present container, as the kubelet keeps it. */
  List<String> logged(PodManifest manifest, List<String> phrases) {
    return PodGroup.logged(host, container(manifest), phrases);
  }

  private void end(List<PodProcess> processes) {
    List<String> pids = processes.stream().map(p -> String.valueOf(p.pid())).toList();

    runChecked(
        host,
        "ending the processes of static pods",
        HostScripts.sh(StaticPodScripts.END, pids).asRoot());
  }

  private List<String> withEtcd() {
    return Stream.concat(Stream.of(StaticPodFiles.ETCD), files.users().stream()).toList();
  }

  private ManifestMoves moves() {
    return new ManifestMoves(host, files.folder(), files.aside());
  }
}
