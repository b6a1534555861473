package io.clusterrecovery.drill.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.drill.Retries;
import io.clusterrecovery.internal.shared.files.Resources;
import io.clusterrecovery.testkit.LabHost;
import java.time.Duration;
import java.util.List;

/** A client of Services on a worker. It is a unit, so that no kubelet can stop it. */
record Prober(LabHost host) {
  private static final String PROGRAM = "/run/prober.py";
  private static final String LOG = "/run/prober.log";
  private static final String RESOLVER = "/run/prober-resolv.conf";
  private static final String WITH_CLUSTER_DNS =
      "--property=BindReadOnlyPaths=" + RESOLVER + ":/etc/resolv.conf";

  static Prober install(LabHost host, String nameServer) {
    host.write(PROGRAM, Resources.text(Prober.class, "prober.py").getBytes(UTF_8), "0644");
    host.write(
        RESOLVER,
        "nameserver %s\noptions attempts:1\n".formatted(nameServer).getBytes(UTF_8),
        "0644");
    return new Prober(host);
  }

  /** {@return the nodes that answer twenty requests} Fails if one request does. */
  private List<String> sample(String service) {
    return host.run(
            "systemd-run",
            "--quiet",
            "--pipe",
            "--collect",
            WITH_CLUSTER_DNS,
            "curl",
            "-fsS",
            "--fail-early",
            "--max-time",
            "3",
            "--header",
            "Connection: close",
            "http://" + service + "/[1-20]")
        .orThrow()
        .lines()
        .distinct()
        .sorted()
        .toList();
  }

  void awaitAnswers(String service, List<String> workers) {
    Retries.repeat(
        "answers of %s on %s".formatted(service, host.name()),
        Duration.ofMinutes(5),
        () -> {
          List<String> answering = sample(service);
          if (!answering.equals(workers)) {
            throw new IllegalStateException("answers come from " + answering);
          }
          return answering;
        });
  }

  void start(String service) {
    host.run(
            "systemd-run",
            "--quiet",
            "--unit=prober",
            WITH_CLUSTER_DNS,
            "--property=StandardOutput=truncate:" + LOG,
            "python3",
            PROGRAM,
            service)
        .orThrow();
  }

  /** {@return a line for each request} Fails if the prober has ended earlier. */
  List<String> stop() {
    if (!host.run("systemctl", "is-active", "prober").ok()) {
      throw new IllegalStateException("the prober on " + host.name() + " has ended too early");
    }
    host.run("systemctl", "stop", "prober").orThrow();
    return host.run("cat", LOG).orThrow().lines().map(line -> host.name() + " at " + line).toList();
  }
}
