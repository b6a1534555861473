package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.Listener;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.master.KubeadmPreflight;
import io.clusterrecovery.internal.shared.master.KubeadmPreflight.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets kubeadm check a new master for a plan: its runtime, kernel, forwarding and programs. The
 * checks that need the cluster's configuration, and the pull of images, come only with the join.
 */
public final class PreflightTrial {
  private static final String SCRIPT =
      ToolFolders.IN_PATH + HostScripts.load(PreflightTrial.class, "try-preflight.sh");

  private PreflightTrial() {}

  /**
   * {@return why the join would fail} A caller's own configuration may ignore any check, and a plan
   * must not ask for it, so only an invited host is tried.
   */
  public static Optional<Refusal> check(JoiningMember member, JoinSource source) {
    List<Failure> failures = source.master().isEmpty() ? List.of() : run(member, Optional.empty());
    if (failures.isEmpty()) {
      return Optional.empty();
    }
    Secret settings = source.settings(member);
    KubeadmPreflight preflight = JoinConfigurationRules.preflight(settings);
    Optional<String> socket = JoinConfigurationRules.criSocket(settings);
    List<Failure> found = socket.isEmpty() ? failures : run(member, socket);
    List<Failure> stopping = found.stream().filter(preflight::stopsAt).toList();
    return KubeadmPreflight.describe(stopping)
        .map(why ->
            new Refusal(
                Code.COMMAND_FAILED,
                "%s cannot join: %s.".formatted(labelOf(member.host()), why),
                advise(stopping)));
  }

  /**
   * {@return why the join would fail at the API server's port} kubeadm tries that port only when it
   * has the cluster's configuration, and so after the old member has gone. The host's own API
   * server ends with the reset.
   *
   * @param usualPort that of the other masters
   */
  static Optional<Refusal> checkApiPort(JoiningMember member, Secret settings, int usualPort) {
    int port =
        JoinConfigurationRules.configuration(settings)
            .map(join -> join.at("/controlPlane/localAPIEndpoint/bindPort").asInt(usualPort))
            .orElse(usualPort);
    if (!JoinConfigurationRules.preflight(settings).stopsAt(new Failure("Port-" + port, ""))) {
      return Optional.empty();
    }
    Command listening = Command.of("ss", "-ltnp").asRoot();
    return Reading.of(() -> HostCommands.ask(member.host(), "listing the ports in use", listening))
        .orNote("whether the API server's port is free on " + member.name())
        .stream()
        .flatMap(result -> result.out().lines())
        .flatMap(line -> Listener.parse(line).stream())
        .filter(one -> one.port() == port && !one.program().equals("kube-apiserver"))
        .findFirst()
        .map(one ->
            new Refusal(
                Code.COMMAND_FAILED,
                "%s cannot join: %s (process %s) listens on %s, which the API server needs."
                    .formatted(labelOf(member.host()), one.program(), one.pid(), one),
                "Stop that program or give it another port, and diagnose again."));
  }

  /** kubeadm needs the runtime to pull images, so it fails even if it ignores that check. */
  private static String advise(List<Failure> failures) {
    return failures.stream().anyMatch(failure -> failure.check().equals("CRI"))
        ? "Start or repair the container runtime on that host, and plan again."
        : "Correct this on that host. If the check does not apply there, add its name to nodeRegistration.ignorePreflightErrors in the settings for kubeadm's join.";
  }

  /** Leaves out the files and ports of an earlier join, which {@link KubeadmHost} judges. */
  private static List<Failure> run(JoiningMember member, Optional<String> socket) {
    // kubeadm checks the forwarding of the endpoint's address family.
    String loopback = Urls.host(member.peerUrl()).contains(":") ? "[::1]" : "127.0.0.1";
    List<String> arguments = new ArrayList<>(List.of(loopback, "--node-name=" + member.name()));
    socket.ifPresent(path -> arguments.add("--cri-socket=" + path));
    return Reading.of(() ->
            HostCommands.ask(
                member.host(),
                "trying kubeadm's preflight",
                HostScripts.sh(SCRIPT, arguments).asRoot()))
        .orNote("whether the new master passes kubeadm's preflight")
        .stream()
        .flatMap(result -> KubeadmPreflight.failuresIn(result).stream())
        .filter(failure -> !failure.check().matches("(FileAvailable|DirAvailable|Port)-.*"))
        .toList();
  }
}
