package io.clusterrecovery.internal.preflight;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.HostState;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks one host everything in one go. */
public final class PreflightScript {
  static final Duration LIMIT = Duration.ofSeconds(45);

  /** kubeadm's, OpenShift's, kubelet's, and those of etcd by itself. */
  public static final List<String> USUAL_PLACES =
      List.of(
          "/etc/kubernetes/pki",
          "/etc/kubernetes/*.conf",
          "/etc/kubernetes/static-pod-resources/*-certs",
          "/var/lib/kubelet/pki",
          "/etc/etcd",
          "/etc/ssl/etcd");

  private static final List<String> TOOLS =
      List.of(
          "etcd",
          "etcdctl",
          "etcdutl",
          "kubelet",
          "kubeadm",
          "crictl",
          "containerd",
          "systemctl",
          "zstd",
          "gzip");

  /**
   * Arguments: those of {@link HostPrograms}, tools, number of paths that need room, those paths,
   * places of certificates.
   *
   * <p>kubelet keeps its rotated certificates, which expire by design, under names with a date.
   */
  private static final String SCRIPT =
      HostPrograms.SCRIPT
          + ToolFolders.IN_PATH
          + HostScripts.load(PreflightScript.class, "preflight.sh");

  private final PreflightWants wants;
  private final List<String> certificates;
  private final Clock clock;
  private final Instant base;
  private final Duration origin;

  public PreflightScript(PreflightWants wants, List<String> certificates, Clock clock) {
    this.wants = wants;
    this.certificates = certificates;
    this.clock = clock;
    this.base = clock.now();
    this.origin = clock.elapsed();
  }

  public HostState look(RemoteHost host) {
    Instant sent = ruler();
    CommandResult result = HostCommands.ask(host, "the check of the host", command());
    Instant received = ruler();
    Optional<Refusal> lacking = HostPrograms.refusal(labelOf(host), result.wholeOut());
    if (lacking.isPresent()) {
      throw new RefusedException(List.of(lacking.get()));
    }
    return new PreflightAnswer(host.name(), result.wholeOut())
        .read(sent, received)
        .orElseThrow(() -> notUnderstood(host, result));
  }

  private Command command() {
    Set<String> tools = new LinkedHashSet<>(TOOLS);
    tools.addAll(wants.needs());
    List<String> all = new ArrayList<>(HostPrograms.ARGUMENTS);
    all.add(String.join(" ", tools));
    all.add("" + wants.room().size());
    all.addAll(wants.room().keySet());
    all.addAll(certificates);
    return HostScripts.command("/bin/sh", "preflight", SCRIPT, all).asRoot().limit(LIMIT);
  }

  /** The time by one ruler for all hosts, which nobody sets back meanwhile. */
  private Instant ruler() {
    return base.plus(clock.elapsed().minus(origin));
  }

  private static RefusedException notUnderstood(RemoteHost host, CommandResult result) {
    String found =
        "%s: the preflight script failed: %s.".formatted(labelOf(host), result.summary());
    String next =
        "Correct the problem on that host. The script needs a POSIX shell, coreutils, grep, find"
            + " and sed.";
    return refused(Code.COMMAND_FAILED, found, next);
  }
}
