package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds each component's definition and process in one inventory of a host. */
public final class HostSurvey {
  private final RemoteHost host;
  private final HostInventory inventory;
  private final Optional<String> etcdUnit;
  private @Nullable List<Definition.Pod> pods;
  private final Map<Component, Installation> found = new EnumMap<>(Component.class);

  private HostSurvey(RemoteHost host, HostInventory inventory, Optional<String> etcdUnit) {
    this.host = host;
    this.inventory = inventory;
    this.etcdUnit = etcdUnit.map(HostSurvey::withoutSuffix);
  }

  private synchronized List<Definition.Pod> pods() {
    if (pods == null) {
      pods =
          inventory.manifests().stream()
              .flatMap(file ->
                  PodManifest.ofEachContainer(file.text()).stream()
                      .map(pod -> new Definition.Pod(file.path(), pod)))
              .toList();
    }
    return pods;
  }

  /**
   * Reads a host. Changes nothing.
   *
   * @param etcdUnit the member's unit, if etcd runs under systemd
   */
  public static HostSurvey read(RemoteHost host, Optional<String> etcdUnit) {
    List<String> names =
        Stream.concat(
                Stream.of(Component.values()).flatMap(one -> one.names().stream()),
                etcdUnit.map(HostSurvey::withoutSuffix).stream())
            .distinct()
            .toList();
    return new HostSurvey(
        host,
        HostInventory.read(
            host,
            HostInventory.Part.CLOCK,
            HostInventory.Part.servicesWith(names),
            HostInventory.Part.PODS,
            HostInventory.Part.PROCESSES),
        etcdUnit);
  }

  /** Reads only what concerns the etcd of this unit, or else of a static pod. Changes nothing. */
  static HostSurvey readEtcd(RemoteHost host, HostInventory known, Optional<String> unit) {
    return new HostSurvey(
        host,
        known.orRead(
            host,
            HostInventory.Part.CLOCK,
            unit.map(name -> HostInventory.Part.unit(withoutSuffix(name)))
                .orElse(HostInventory.Part.PODS),
            HostInventory.Part.PROCESSES),
        unit);
  }

  private static String withoutSuffix(String unit) {
    return unit.replaceFirst("\\.service$", "");
  }

  /**
   * {@return this survey, with the host's only unit of etcd if none was named and no pod has etcd}
   */
  HostSurvey withAnyEtcd() {
    List<String> units =
        inventory.units().stream()
            .filter(unit -> unit.exists() && Component.ETCD.isRunBy(Invocation.of(inventory, unit)))
            .map(SystemdUnit::name)
            .toList();
    return etcdUnit.isEmpty() && pod(Component.ETCD).isEmpty() && units.size() == 1
        ? new HostSurvey(host, inventory, Optional.of(units.get(0)))
        : this;
  }

  List<String> environmentFiles(String unit) {
    return inventory.environmentFiles(unit).stream().map(FileContent::path).toList();
  }

  /** {@return when the processes were read, by the host's clock} */
  Instant now() {
    return inventory.clock();
  }

  /** {@return whether the kubelet runs Kubernetes' own components} */
  boolean hasKubernetesPods() {
    return Stream.of(Component.API_SERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER)
        .anyMatch(one -> pod(one).isPresent());
  }

  /** {@return whether etcd has run for longer than a start takes} */
  public boolean hasEtcdHadItsTime() {
    Installation etcd = of(Component.ETCD);
    return etcd.runs() && !etcd.hasStartedAfter(now().minus(Component.ETCD.startLimit));
  }

  synchronized Installation of(Component component) {
    return found.computeIfAbsent(component, this::find);
  }

  private Installation find(Component component) {
    Definition definition = component == Component.RUNTIME ? runtime() : definition(component);
    Optional<HostProcess> process =
        inventory.processes().stream()
            .filter(one -> one.inHostNetwork() && component.isRunBy(Invocation.of(one)))
            .filter(one -> !isOfAnotherEtcd(one, definition))
            .min(Comparator.comparingLong(HostProcess::started));
    Optional<Instant> started = process.map(inventory::startOf);
    // The inventory has no process of a runtime, whose unit is active only while it serves.
    boolean serves =
        component == Component.RUNTIME
            && definition instanceof Definition.Unit unit
            && unit.isActive();
    return new Installation(
        component, definition, process, serves ? Optional.of(Instant.EPOCH) : started);
  }

  /** A host can have a second unit, such as for Kubernetes' events. */
  private static boolean isOfAnotherEtcd(HostProcess process, Definition definition) {
    return definition instanceof Definition.Unit unit
        && process.groups().stream()
            .anyMatch(group ->
                group.matches(".*/[^/]*etcd[^/]*\\.service")
                    && !group.endsWith("/" + unit.name() + ".service"));
  }

  /**
   * Docker brings a containerd of its own, so among several runtimes the kubelet's socket decides.
   */
  private Definition runtime() {
    long installed =
        inventory.units().stream()
            .filter(unit -> unit.exists() && Component.RUNTIME.names().contains(unit.name()))
            .count();
    if (installed <= 1) {
      return definition(Component.RUNTIME);
    }
    return definition(Component.KUBELET)
        .start()
        .flatMap(kubelet -> ProgramSettings.read(host, kubelet).find("container-runtime-endpoint"))
        .flatMap(
            socket -> unit(one -> Component.RUNTIME.isRunBy(one) && isSocketOf(socket, one.name())))
        .orElseGet(() -> definition(Component.RUNTIME));
  }

  /** {@return whether a kubelet's setting names the usual socket of a runtime's unit} */
  static boolean isSocketOf(ProgramSetting socket, String runtime) {
    return socket.value().contains("/run/" + runtime);
  }

  private Definition definition(Component component) {
    Optional<String> named = component == Component.ETCD ? etcdUnit : Optional.empty();
    List<String> names = named.map(List::of).orElseGet(component::names);
    boolean asPod =
        component == Component.ETCD
            ? named.isEmpty()
            : component.canBePod() && (hasKubernetesPods() || pod(Component.ETCD).isPresent());
    return (named.isEmpty() ? pod(component) : Optional.<Definition>empty())
        .or(() ->
            !asPod || component != Component.ETCD
                ? unit(
                    one -> named.isPresent() ? names.contains(one.name()) : component.isRunBy(one))
                : Optional.empty())
        .or(() -> asPod ? invalidManifest(component) : invalidUnit(names))
        .orElseGet(() ->
            new Definition.Absent(
                asPod
                    ? expectedManifest(component)
                    : "the unit %s.service".formatted(names.get(0))));
  }

  /**
   * OpenShift calls its manifests NAME-pod.yaml, but etcd's only since 4.4. An empty folder does
   * not show the platform.
   */
  private String expectedManifest(Component component) {
    boolean openShift = pods().stream().anyMatch(pod -> pod.place().endsWith("-pod.yaml"));
    if (pods().isEmpty() || (openShift && component == Component.ETCD)) {
      return "its manifest in " + inventory.manifestFolder();
    }
    return "%s/%s%s.yaml"
        .formatted(inventory.manifestFolder(), component.program(), openShift ? "-pod" : "");
  }

  private Optional<Definition> pod(Component component) {
    return pods().stream()
        .filter(pod -> component.canBePod() && component.isRunBy(Invocation.of(pod.manifest())))
        .max(
            Comparator.comparing(pod -> pod.manifest().containerName().equals(component.program())))
        .map(Definition.class::cast);
  }

  private Optional<Definition> unit(Predicate<Invocation> wanted) {
    return inventory.units().stream()
        .filter(SystemdUnit::exists)
        .map(unit ->
            new Definition.Unit(Invocation.of(inventory, unit), inventory.properties(unit.name())))
        .filter(unit -> wanted.test(unit.invocation()))
        .max(Comparator.comparing(Definition.Unit::isActive).thenComparing(Definition.Unit::isUsed))
        .map(Definition.class::cast);
  }

  private Optional<Definition> invalidManifest(Component component) {
    return inventory.manifests().stream()
        .filter(file -> file.name().startsWith(component.program()))
        .<Definition>flatMap(file ->
            PodManifest.failureOf(file)
                .map(why ->
                    new Definition.Invalid(
                        file.path(), why + ".", "Correct %s.".formatted(file.path())))
                .stream())
        .findFirst();
  }

  /** systemd also calls an empty unit file masked (systemd.unit(5)). */
  private Optional<Definition> invalidUnit(List<String> names) {
    return inventory.units().stream()
        .filter(
            unit -> names.contains(unit.name()) && !unit.loadState().matches("loaded|not-found"))
        .<Definition>map(unit -> invalid(unit.name()))
        .findFirst();
  }

  private Definition.Invalid invalid(String unit) {
    HostAnswers shown = inventory.properties(unit);
    String file = shown.text("FragmentPath").replaceFirst("^(/dev/null)?$", "its unit");
    String error = LogQuotes.clean(shown.text("LoadError").replaceAll("^\\S+ \"|\"$", ""));
    String cure =
        shown.text("LoadState").equals("masked")
            ? "If the unit's file is empty, put it back. Otherwise run 'systemctl unmask %s'."
            : "Correct the unit; 'systemctl status %s' shows the wrong line.";
    return new Definition.Invalid(
        file,
        "systemd does not load %s: \"%s\"".formatted(file, error),
        cure.formatted(unit) + " Then run 'systemctl daemon-reload'.");
  }
}
