package io.clusterrecovery.testkit.internal.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.testkit.LabException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A host as the machine sees it: a systemd-nspawn container with a folder and cgroups. */
public final class Container {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private static final String LAUNCH = new String(LabPaths.resource("launch.sh"), UTF_8);

  private final String machine;
  private final String name;
  private final HostFolder folder;
  private final Cgroups cgroups;

  public Container(String labId, String name, HostFolder folder, Cgroups cgroups) {
    // A machine's name is a host name, and so has at most 64 characters.
    this.machine =
        "crl-" + labId + "-" + (name.length() > 41 ? Sha256.hex(name.getBytes(UTF_8), 16) : name);
    this.name = name;
    this.folder = folder;
    this.cgroups = cgroups;
  }

  /** Process 1 of the host, as the machine numbers it, while the host runs. */
  public Optional<ProcessId> leader() {
    return ProcessId.recorded(folder.supervisor()).flatMap(ProcessId::leader);
  }

  public boolean isRunning() {
    return leader().isPresent();
  }

  /**
   * Boots it.
   *
   * @param pods whether it runs pods
   */
  public ProcessId boot(Path network, List<String> options, boolean pods) {
    List<String> nspawn =
        new ArrayList<>(
            List.of(
                "setsid",
                "systemd-nspawn",
                "--quiet",
                "--boot",
                "--register=no",
                "--keep-unit",
                "--capability=all",
                "--system-call-filter=@keyring bpf @mount @raw-io",
                "--console=pipe",
                "--resolv-conf=off",
                "--timezone=off",
                "--link-journal=no",
                "--directory=" + folder.merged(),
                "--network-namespace-path=" + network,
                "--machine=" + machine,
                "--hostname=" + name));
    nspawn.addAll(options);
    List<Path> groups = pods ? cgroups.foldersForPods(name) : cgroups.folders(name);
    Process supervisor = launch(groups, folder.supervisor(), folder.console(), nspawn);
    // A second look could miss process 1: while a child of nspawn exits, the list of its children
    // can omit another (proc(5), /proc/pid/task/tid/children).
    return Await.value(
        "process 1 of " + name,
        LIMIT,
        () -> {
          if (!supervisor.isAlive()) {
            throw new LabException(
                "%s did not start: systemd-nspawn ended with %d. Its console ends with: %s"
                    .formatted(name, supervisor.exitValue(), folder.lastWords()));
          }
          return leader();
        });
  }

  /** Starts a process that belongs to the lab and outlives this JVM. */
  public static Process launch(List<Path> groups, Path pidFile, Path output, List<String> command) {
    List<String> argv =
        new ArrayList<>(List.of("/bin/sh", "-c", LAUNCH, "lab-launch", pidFile.toString()));
    groups.forEach(group -> argv.add(group.toString()));
    argv.add("--");
    argv.addAll(command);
    try {
      return new ProcessBuilder(argv)
          .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
          .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
          .redirectErrorStream(true)
          .start();
    } catch (java.io.IOException e) {
      throw new LabException("cannot start " + command.get(0), e);
    }
  }

  /** Ends every process of the host at once, as a power cut does. */
  public void kill() {
    leader().ifPresent(ProcessId::kill);
    Optional<ProcessId> supervisor = ProcessId.recorded(folder.supervisor());
    Await.until(
        name + " powered off",
        LIMIT,
        () -> !supervisor.map(ProcessId::isAlive).orElse(false) && cgroups.isEmpty(name));
    // A power cut leaves no groups of containers behind, which a kubelet would look for.
    cgroups.remove(name);
    folder.unmount();
  }
}
