package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.setup.StartupDefinition;
import io.clusterrecovery.etcd.internal.setup.UnitText;
import io.clusterrecovery.etcd.internal.setup.UsedFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A unit or static pod of the control plane, and the files that it uses. {@link
 * EtcdSetup#componentsOn} reads those of a host. Immutable and thread-safe.
 */
public final class HostComponent {
  private final StartupDefinition startup;
  private final UsedFiles used;

  HostComponent(StartupDefinition startup, Function<String, Optional<String>> files) {
    this.startup = startup;
    this.used = UsedFiles.of(startup, files);
  }

  /**
   * {@return a unit as copies of a host's files define it} Copies do not show whether it is
   * enabled.
   *
   * @param files texts by their paths
   */
  public static HostComponent ofUnit(String name, String unitFile, Map<String, String> files) {
    return new HostComponent(
        UnitText.parse(name, unitFile, files), path -> Optional.ofNullable(files.get(path)));
  }

  /** {@return the same for a static pod; empty if the file at that path is no valid manifest} */
  public static Optional<HostComponent> ofPod(String manifest, Map<String, String> files) {
    return Optional.of(StartupDefinition.ofPod(manifest, files.getOrDefault(manifest, "")))
        .filter(pod -> !pod.containers().isEmpty())
        .map(pod -> new HostComponent(pod, path -> Optional.ofNullable(files.get(path))));
  }

  /** {@return the name of its unit or manifest, without the suffix} */
  public String name() {
    return startup.name();
  }

  /** {@return the path of its unit file or manifest} */
  public String file() {
    return startup.file();
  }

  /** {@return whether systemd starts it} */
  public boolean isUnit() {
    return startup.unit().isPresent();
  }

  /** {@return whether it is an enabled unit} */
  public boolean isEnabled() {
    return startup.unit().filter(StartupDefinition.Unit::enabled).isPresent();
  }

  /** {@return the user that its unit names, or ""} */
  public String user() {
    return startup.unit().map(StartupDefinition.Unit::user).orElse("");
  }

  /** {@return the command line of the unit, or of the pod's main container} It may hold secrets. */
  public List<String> command() {
    return start().map(Invocation::command).map(List::copyOf).orElse(List.of());
  }

  /** {@return the value of a flag, by its name without dashes} */
  public Optional<String> flag(String name) {
    return start().map(start -> start.flags().get(name));
  }

  /** {@return the image of the pod's main container, or ""} */
  public String image() {
    return container().map(PodManifest::image).orElse("");
  }

  /** {@return the files and folders of the host that the pod mounts} */
  public List<String> mounted() {
    return container().map(PodManifest::hostPaths).orElse(List.of());
  }

  /** {@return the host's path for a path in the pod; empty if no volume has it} */
  public Optional<String> onHost(String path) {
    return container().flatMap(pod -> pod.fileOnHost(path));
  }

  /**
   * {@return the host's paths that define it, or that it names or mounts} Some may be absent, or
   * folders.
   */
  public List<String> paths() {
    return used.all();
  }

  /**
   * {@return those {@link #paths} besides its {@link #file} that must be files, or it does not
   * start}
   */
  public List<String> requiredFiles() {
    return used.required();
  }

  /** {@return the settings whose files are unknown, such as a flag that a shell computes} */
  public List<String> unknownSettings() {
    return used.unknown();
  }

  private Optional<PodManifest> container() {
    return startup.containers().stream().findFirst();
  }

  private Optional<Invocation> start() {
    return startup
        .unit()
        .map(StartupDefinition.Unit::start)
        .or(() -> container().map(Invocation::of));
  }

  @Override
  public String toString() {
    return Printable.line((isUnit() ? "the unit " : "the pod ") + name());
  }
}
