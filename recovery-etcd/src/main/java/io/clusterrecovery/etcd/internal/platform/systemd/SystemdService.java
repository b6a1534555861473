package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.KubernetesCertificates;
import io.clusterrecovery.etcd.internal.status.ServiceObservation;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** etcd as a unit of systemd. */
public record SystemdService(String unit) implements EtcdService {
  private static final String STATE =
      ToolFolders.IN_PATH
          + EtcdLog.FILTER
          + HostScripts.load(SystemdService.class, "unit-state.sh");

  @Override
  public Optional<String> unitName() {
    return Optional.of(unit);
  }

  @Override
  public Map<String, String> settings(RemoteHost host) {
    return settings(EtcdUnit.of(host, unit));
  }

  static Map<String, String> settings(EtcdUnit seen) {
    return EtcdService.select(seen.settings(), path -> path);
  }

  @Override
  public ServiceObservation look(RemoteHost host, Supplier<Optional<String>> directory) {
    Supplier<EtcdUnit> seen = Concurrently.supply(() -> EtcdUnit.of(host, unit));
    return new ServiceObservation(
        () -> seen.get().dataDirectory(),
        () -> settings(seen.get()),
        Concurrently.supply(() -> state(host, seen)));
  }

  @Override
  public boolean renewsCertificates(RemoteHost host) {
    return KubernetesCertificates.haveExpiredOfKubeadm(host);
  }

  @Override
  public Optional<String> fencedBy(RemoteHost host) {
    return UnitFence.runFolder(host, unit);
  }

  @Override
  public ServiceState state(RemoteHost host) {
    return state(host, () -> EtcdUnit.of(host, unit));
  }

  private ServiceState state(RemoteHost host, Supplier<EtcdUnit> reading) {
    CompletableFuture<HostAnswers> asked =
        Concurrently.start(() ->
            new HostAnswers(runScript(host, "reading etcd's log", STATE, unit, "etcdctl").out()));
    EtcdUnit seen = reading.get();
    String version = EtcdProgram.of(host, seen).version().map(Object::toString).orElse("");
    HostAnswers answers = Concurrently.join(asked);
    EtcdLog log = EtcdLog.parse(answers.all("log"));
    String restarts = answers.text("NRestarts");
    Supervision supervision =
        !seen.unit().running() && answers.text("DropInPaths").contains(UnitFence.OLD_BLOCK)
            ? Supervision.FENCED
            : supervision(host, seen, log);
    return new ServiceState(
        supervision,
        version,
        restarts.matches("\\d{1,9}") ? Integer.parseInt(restarts) : 0,
        log,
        new ServiceState.Controls(
            List.of(
                    systemctl(host, "reset-failed", unit),
                    systemctl(host, "restart", "--no-block", unit))
                .subList(seen.unit().activeState().equals("failed") ? 0 : 1, 2),
            List.of(systemctl(host, "stop", unit)),
            "with 'journalctl -u %s'".formatted(unit),
            answers.text("etcdctl").isEmpty() ? "etcdctl" : answers.text("etcdctl")),
        leftovers(host, seen),
        false,
        supervision == Supervision.NOT_INSTALLED);
  }

  /** A unit that was killed has failed too, and a start is all that it needs. */
  private Supervision supervision(RemoteHost host, EtcdUnit seen, EtcdLog log) {
    if (!seen.exists()) {
      return Supervision.NOT_INSTALLED;
    }
    if (UnitFence.holds(host, unit)) {
      return Supervision.FENCED;
    }
    boolean gaveUp = seen.unit().activeState().equals("failed") && log.fatal().isPresent();
    return seen.unit().running() || gaveUp ? Supervision.STARTED : Supervision.STOPPED;
  }

  private List<Cause> leftovers(RemoteHost host, EtcdUnit seen) {
    List<Cause> causes = new ArrayList<>();
    if (seen.settings().isOn("force-new-cluster")) {
      causes.add(
          new Cause(
              Cause.Kind.LEFTOVER,
              host.name(),
              "The unit %s has the setting force-new-cluster. At each start, etcd drops all other members."
                  .formatted(unit),
              "Remove that setting, and run 'systemctl daemon-reload'.",
              List.of()));
    }
    if (UnloadedEdit.refusal(host, seen).isPresent()) {
      causes.add(
          new Cause(
              Cause.Kind.LEFTOVER,
              host.name(),
              "The unit %s has changed on disk, and systemd has not loaded the change."
                  .formatted(unit),
              "Undo any edit that you do not want, above all of the data directory. Then run 'systemctl daemon-reload'.",
              List.of()));
    }
    return causes;
  }

  private static HostCommand systemctl(RemoteHost host, String... arguments) {
    return new HostCommand(
        host.name(), Stream.concat(Stream.of("systemctl"), Stream.of(arguments)).toList());
  }
}
