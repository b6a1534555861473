package io.clusterrecovery.backup.internal.setup;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.backup.internal.setup.MarkedStep.Work;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.master.StoredEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The phases of {@code kubeadm init} that need the API. The snapshot has the results of {@code
 * upload-config} and {@code addon}.
 */
record KubeadmNode(KubeadmFirstMaster first) implements MarkedStep.Planning {
  /**
   * A load balancer's health checks take minutes, and a person may have to correct the endpoint.
   */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final Pattern SOCKET = Pattern.compile("--container-runtime-endpoint=([^\\s\"]+)");

  @Override
  public List<Work> plan(Optional<String> markedBy, RunContext run, Plan.Builder plan) {
    List<Work> works = new ArrayList<>();
    if (markedBy.isEmpty() && first.endpointMoves()) {
      works.add(
          Work.of(
              "endpoint",
              "store the new endpoint in cluster-info, kube-proxy and kubeadm-config",
              master(),
              acting -> moveEndpoint()));
    }
    if (markedBy.isEmpty()) {
      works.add(Work.of("node", "mark the node as a master", master(), this::mark));
    }

    return works;
  }

  private void moveEndpoint() {
    new StoredEndpoint(host(), List.of()).move(first.files().endpointHost(), master().address());
  }

  /**
   * A joining master finds etcd by an annotation of its mirror pod (kubeadm, {@code
   * app/util/etcd}). An old pod of that name has the old address.
   */
  private void mark(RunContext run) {
    String name = master().name();
    run.at("Kubernetes")
        .await(
            Wait.named("the kubelet of %s at the cluster's endpoint".formatted(name), LIMIT)
                .every(Duration.ofSeconds(1)),
            () -> {
              CommandResult pod =
                  HostCommands.ask(
                      host(),
                      "reading etcd's pod",
                      kubectl(
                          "get",
                          "pod",
                          "--ignore-not-found",
                          "-o=jsonpath={.metadata.annotations}",
                          "-n",
                          "kube-system",
                          "etcd-" + name));
              if (!pod.succeeded()) {
                return Poll.notYet(
                    "the API does not answer at %s. Let that lead to %s"
                        .formatted(
                            first.endpointMoves()
                                ? master().address()
                                : first.files().endpointHost(),
                            master().address()));
              }
              return KubeadmFiles.mentions(pod.out(), master().address())
                  ? Poll.done(true)
                  : Poll.notYet("the API has no pod of its etcd yet");
            });
    runChecked(host(), "kubeadm init phase mark-control-plane", phase("mark-control-plane"));
    // Up to 1.33, 'kubeadm upgrade' reads the socket from the node; kubeadm then has it in this
    // file too.
    host()
        .read("/var/lib/kubelet/kubeadm-flags.env")
        .map(bytes -> SOCKET.matcher(new String(bytes, UTF_8)))
        .filter(Matcher::find)
        .ifPresent(socket ->
            runChecked(
                host(),
                "annotating the node",
                kubectl(
                    "annotate",
                    "--overwrite",
                    "node",
                    name,
                    "kubeadm.alpha.kubernetes.io/cri-socket=" + socket.group(1))));
    runChecked(host(), "kubeadm init phase kubelet-finalize", phase("kubelet-finalize", "all"));
  }

  /** {@return the command for a phase of {@code kubeadm init}} */
  static Command phase(String... words) {
    return EmptyHost.command(
        Stream.of(
                new String[] {"kubeadm", "init", "phase"},
                words,
                new String[] {"--config", KubeadmFirstMaster.CONFIGURATION})
            .flatMap(Stream::of)
            .toArray(String[]::new));
  }

  private Command kubectl(String... words) {
    return new StoredEndpoint(host(), List.of()).kubectl(words);
  }

  private Master master() {
    return first.site().first();
  }

  private RemoteHost host() {
    return first.site().hosts().apply(master());
  }
}
