package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.host.HostProcess;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A component on one host.
 *
 * @param started when its process began, by the host's clock; empty if it does not run
 */
record Installation(
    Component component,
    Definition definition,
    Optional<HostProcess> process,
    Optional<Instant> started) {
  String name() {
    return component == Component.RUNTIME
        ? unit().map(Definition.Unit::name).orElse(component.program())
        : component.program();
  }

  boolean runs() {
    return started.isPresent();
  }

  boolean hasStartedAfter(Instant time) {
    return started.filter(time::isBefore).isPresent();
  }

  Optional<Definition.Unit> unit() {
    return definition instanceof Definition.Unit unit ? Optional.of(unit) : Optional.empty();
  }

  Optional<Definition.Pod> pod() {
    return definition instanceof Definition.Pod pod ? Optional.of(pod) : Optional.empty();
  }

  /** {@return whether the host shows that the site uses this component} */
  boolean isUsed() {
    return runs() || pod().isPresent() || unit().filter(Definition.Unit::isUsed).isPresent();
  }

  /** {@return whether its supervisor starts the program itself, without a shell or a wrapper} */
  boolean startsDirectly() {
    return definition
        .start()
        .filter(start -> start.script().isEmpty())
        .flatMap(start -> start.command().stream().findFirst())
        .filter(program -> program.matches("(.*/)?" + component.program()))
        .isPresent();
  }

  /** {@return the user that it starts as; empty for the supervisor's default} */
  String user() {
    return unit()
        .map(unit -> unit.properties().text("User"))
        .or(() -> pod().map(pod -> pod.manifest().security("runAsUser").asText()))
        .orElse("");
  }

  /** {@return where a person reads its log, as the end of a sentence} */
  String log() {
    return pod()
        .map(pod -> "in /var/log/pods/%s-*".formatted(pod.logName()))
        .orElseGet(() ->
            "with 'journalctl -u %s'".formatted(unit().map(Definition.Unit::name).orElse(name())));
  }

  /**
   * {@return the command that restarts it; empty if none is known} An API server that is asked to
   * end serves its watches for another minute.
   */
  List<String> restart() {
    return unit()
        .map(unit -> List.of("systemctl", "restart", unit.name()))
        .or(() ->
            pod()
                .flatMap(any -> process)
                .map(own ->
                    component == Component.API_SERVER
                        ? List.of("kill", "-KILL", "" + own.pid())
                        : List.of("kill", "" + own.pid())))
        .orElse(List.of());
  }
}
