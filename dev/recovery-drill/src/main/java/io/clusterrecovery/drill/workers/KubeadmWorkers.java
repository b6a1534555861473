package io.clusterrecovery.drill.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.drill.DrillLab;
import io.clusterrecovery.drill.Retries;
import io.clusterrecovery.internal.shared.files.Resources;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.Parallel;
import java.time.Duration;
import java.util.List;

/** Adds to a kubeadm lab the parts that people add after {@code kubeadm init}. */
public final class KubeadmWorkers {
  static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String FOLDER = "/opt/drill/";
  private static final String MAKE_IMAGES = "/etc/kubernetes/make-images";

  private KubeadmWorkers() {}

  /** {@return a new host that {@code kubeadm join} has made a worker} */
  public static LabHost join(Lab lab, String name) {
    LabHost worker = lab.create(name);
    String join =
        lab.joinConfiguration(worker, lab.host(DrillLab.SURVIVOR))
            .replaceFirst("(?m)^controlPlane:\\n(  .*\\n)+", "");
    worker.write("/run/join.yaml", join.getBytes(UTF_8), "0600");
    worker.run(LIMIT, "kubeadm", "join", "--config", "/run/join.yaml").orThrow();
    return worker;
  }

  /** Installs the pod network on all hosts. A later host needs {@link #prepareHost}. */
  public static void installNetwork(Lab lab) {
    Parallel.all(lab.hosts().stream().<Runnable>map(host -> () -> prepareHost(host)).toList());
    apply(lab, resource("pod-network.yaml"));
    for (LabHost host : lab.hosts()) {
      Retries.repeat(
          "the pod network on " + host.name(),
          LIMIT,
          () -> host.run("ls", "/etc/cni/net.d/10-pods.conflist").orThrow());
    }
  }

  /**
   * Gives a host the images, and removes the lab's stand-in for a network. As in a real cluster,
   * its Node then becomes Ready only after the network's pod has run there.
   */
  public static void prepareHost(LabHost host) {
    for (String name : List.of("images.sh", "pod-network.sh", "web.cfg", "coredns.sh")) {
      host.write(FOLDER + name, resource(name).getBytes(UTF_8), "0644");
    }
    host.run("sh", MAKE_IMAGES, FOLDER + "images.sh").orThrow();
    host.run("rm", "/etc/cni/net.d/10-lab.conflist").orThrow();
  }

  /**
   * Installs CoreDNS on the survivor. A pod on a lost master would cost requests whatever the
   * recovery does.
   */
  static void installDns(Lab lab) {
    lab.host(DrillLab.SURVIVOR).run("sh", MAKE_IMAGES, FOLDER + "coredns.sh").orThrow();
  }

  static void apply(Lab lab, String objects) {
    String script =
        "kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /run/kubectl apply --validate=false -f - <<'END'\n"
            + objects
            + "END";
    Retries.repeat(
        "the API takes the objects",
        LIMIT,
        () -> lab.host(DrillLab.SURVIVOR).script(script).orThrow());
  }

  static String resource(String name) {
    return Resources.text(KubeadmWorkers.class, name);
  }
}
