package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.platform.HostDataRules;
import io.clusterrecovery.etcd.internal.status.TakenPort;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether a host can join by kubeadm: what was seen there, and pure functions of it.
 *
 * @param joining the member that it is to become
 * @param data the etcd data that it holds
 * @param noKubeadm why kubeadm cannot run there, if it cannot
 * @param hasJoined whether kubeadm has joined it to a cluster, or has begun to
 * @param runsEtcd whether an etcd may run there with the member's data directory or port
 * @param hasJob whether the SDK has started a join there for that member
 * @param isTakenOver whether a change of masters has the consent to reset it
 */
record KubeadmHost(
    JoiningMember joining,
    HostData data,
    Optional<Refusal> noKubeadm,
    boolean hasJoined,
    boolean runsEtcd,
    boolean hasJob,
    boolean isTakenOver) {

  private static final String LOOK =
      ToolFolders.IN_PATH
          + """
          if command -v kubeadm >/dev/null; then
            echo kubeadm
            said=$(kubeadm version 2>&1) || echo "broken=exit status $?, $(echo "$said" | head -n 1)"
          fi
          for made in kubelet.conf bootstrap-kubelet.conf manifests/etcd.yaml; do
            [ ! -e "/etc/kubernetes/$made" ] || echo joined
          done
          [ ! -e "${1:-}" ] || echo takeover
          """;

  static KubeadmHost of(JoiningMember joining, String dataDirectory) {
    RemoteHost host = joining.host();
    List<String> seen = look(host);
    return new KubeadmHost(
        joining,
        HostData.on(host, dataDirectory),
        noKubeadm(labelOf(host), seen),
        seen.contains("joined"),
        EtcdProcesses.at(host, Optional.of(dataDirectory)).mayUse(joining.peerUrl()),
        new KubeadmJob(host, joining.name()).exists(),
        seen.contains("takeover"));
  }

  /** Whether a join is still to be started, or what was begun to be gone on with. */
  boolean starts() {
    return joining.stage() == Stage.NEW || joining.stage() == Stage.UNSTARTED;
  }

  /** Why it must not join. */
  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    if (!starts() || goesOn()) {
      return refusals;
    }
    noKubeadm.ifPresent(refusals::add);
    if (verdict() instanceof HostDataRules.Verdict.Refused refused) {
      refusals.add(refused.why());
    }
    if (hasJoined && !mayBeReset()) {
      refusals.add(joinedBefore(name(), joining.name()));
    }
    return refusals;
  }

  /**
   * The leftover that has to go before the member is added; a member that is listed goes on with
   * its own.
   */
  Optional<String> leftover() {
    if (!starts() || goesOn()) {
      return Optional.empty();
    }
    return verdict() instanceof HostDataRules.Verdict.Old old
        ? Optional.of(old.whose())
        : Optional.of("files of an earlier kubeadm join").filter(left -> mayBeReset());
  }

  boolean mayBeReset() {
    return hasJob || isTakenOver;
  }

  /** An interrupted run has begun to start it. */
  private boolean goesOn() {
    return joining.stage() == Stage.UNSTARTED && hasJob;
  }

  /** An etcd that this program has started itself may run still, if it could not be ended. */
  private HostDataRules.Verdict verdict() {
    return new HostDataRules(joining, data, runsEtcd && !mayBeReset())
        .verdict(isTakenOver && data instanceof HostData.Unreadable);
  }

  private static List<String> look(RemoteHost host) {
    return runScript(host, "the check of kubeadm and the kubelet", LOOK, KubeadmTraces.TAKEOVER)
        .out()
        .lines()
        .toList();
  }

  /** {@return what keeps a host from joining, whatever the state of the cluster} */
  static List<Refusal> check(String member, RemoteHost host) {
    List<String> seen = look(host);
    Optional<Refusal> noKubeadm = noKubeadm(labelOf(host), seen);
    if (noKubeadm.isPresent()) {
      return List.of(noKubeadm.get());
    }
    if (!seen.contains("joined")) {
      return takenClientPort(host, List.of("localhost")).stream().toList();
    }
    return new KubeadmJob(host, member).exists()
        ? List.of()
        : List.of(joinedBefore(labelOf(host), member));
  }

  /**
   * kubeadm's etcd listens for clients on loopback and on the host's address
   * (cmd/kubeadm/app/phases/etcd/local.go).
   */
  static Optional<Refusal> takenClientPort(RemoteHost host, List<String> addresses) {
    List<URI> urls =
        addresses.stream()
            .map(address -> URI.create("https://" + IpAddresses.bracketed(address) + ":2379"))
            .toList();
    EtcdProcesses processes = EtcdProcesses.at(host, Optional.empty());
    return processes
        .refusalIfFailed(labelOf(host))
        .or(() -> TakenPort.ofUrls(labelOf(host), urls, processes.ports()));
  }

  static Optional<Refusal> noKubeadm(String host, List<String> seen) {
    if (!seen.contains("kubeadm")) {
      return Optional.of(
          new Refusal(
              Code.TOOL_MISSING,
              "%s has no kubeadm.".formatted(host),
              "Install kubeadm, kubelet and a container runtime there."));
    }
    return HostAnswers.after("broken=", seen).stream()
        .findFirst()
        .map(why ->
            new Refusal(
                Code.TOOL_MISSING,
                "kubeadm cannot run on %s: %s.".formatted(host, why),
                HostCommands.MAKE_IT_RUN));
  }

  private static Refusal joinedBefore(String host, String member) {
    return new Refusal(
        Code.MEMBER_ALREADY_THERE,
        "%s cannot become the new member %s, because kubeadm has joined this host to a cluster already."
            .formatted(host, member),
        "Check that this is the right host. While etcd has quorum, 'recover add' takes a half-made master as it is. Otherwise move etcd's data directory aside, run 'kubeadm reset' there, and plan again.");
  }

  private String name() {
    return labelOf(joining.host());
  }
}
