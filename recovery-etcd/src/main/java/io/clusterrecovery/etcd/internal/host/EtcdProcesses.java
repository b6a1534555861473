package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.host.HostAnswers.after;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The etcd processes on a host, found by their open files and not by the program's name. A running
 * etcd holds the files of its log open for writing, and each of them begins with the id of the
 * member (etcd, {@code server/storage/wal/wal.go}). k3s runs etcd in its own process; a pod may run
 * an etcd of its own.
 *
 * @param failure why the processes could not all be seen; empty if they were
 * @param dataFound whether the data directory that was asked for is there
 * @param logs the logs that processes hold open
 * @param ports the ports that something listens on in the host's own network
 * @param starting the services that systemd is starting, or is about to start again
 */
public record EtcdProcesses(
    String failure,
    boolean dataFound,
    List<OpenLog> logs,
    ListeningPorts ports,
    List<String> starting) {

  /**
   * A log that a process holds open.
   *
   * @param program the process's name
   * @param memberId whose log it is; empty if that could not be read
   * @param inData whether it is in the data directory that was asked for
   * @param inHostNetwork whether the process is in the host's own network, not in a pod's
   */
  record OpenLog(String program, String memberId, boolean inData, boolean inHostNetwork) {

    private static OpenLog parse(String line) {
      String[] words = line.split(" ", -1);
      return new OpenLog(
          words[3], owner(words[4]), words[1].equals("data"), words[2].equals("host"));
    }

    private static String owner(String head) {
      try {
        return WalHead.of(Base64.getDecoder().decode(head)).memberId();
      } catch (IOException | IllegalArgumentException e) {
        return "";
      }
    }
  }

  /**
   * Looks, without changing anything.
   *
   * @param data etcd's data directory there, if it is known
   */
  public static EtcdProcesses at(RemoteHost host, Optional<String> data) {
    Command search = HostInventory.command(new HostInventory.Part("open-logs", data.orElse("")));
    try {
      return parse(ReadOnlyWork.run(() -> HostCommands.ask(host, "the search for etcd", search)));
    } catch (StepFailedException e) {
      if (e.code() != Code.COMMAND_FAILED) {
        throw e;
      }
      return new EtcdProcesses(
          e.found().replaceFirst("\\.$", ""),
          false,
          List.of(),
          ListeningPorts.ofKernel(List.of()),
          List.of());
    }
  }

  static EtcdProcesses parse(CommandResult result) {
    CommandResult looked = HostInventory.withInnerFailure(result);
    List<String> lines = looked.wholeOut().lines().toList();
    boolean whole = looked.succeeded() && lines.contains("looked");
    return new EtcdProcesses(
        whole ? "" : "the search for etcd ended with " + looked.summary(),
        lines.contains("data"),
        lines.stream().filter(l -> l.matches("log( \\S+){3} \\S*")).map(OpenLog::parse).toList(),
        ListeningPorts.ofKernel(after("port ", lines)),
        after("starting ", lines));
  }

  /**
   * {@return whether an etcd serves that peer port, and none uses the directory that was asked for}
   */
  public boolean showsOtherDirectory(URI peerUrl) {
    return showsAny()
        && ports.has(MasterIdentity.portOf(peerUrl))
        && logs.stream().noneMatch(OpenLog::inData);
  }

  /** {@return whether an etcd runs on the directory that was asked for, or may do so} */
  public boolean mayHaveDataOpen() {
    return !failure.isEmpty() || logs.stream().anyMatch(OpenLog::inData);
  }

  /** {@return whether a member may run: on that directory, on another one, or at its peer port} */
  public boolean mayRun(EtcdMember member) {
    return mayHaveDataOpen()
        || logs.stream().anyMatch(log -> log.memberId().equals(member.id()))
        || member.peerUrls().stream().anyMatch(this::mayUse);
  }

  /** {@return the refusal of a decision that needs this search, if the search has failed} */
  public Optional<Refusal> refusalIfFailed(String host) {
    return failure.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.COMMAND_FAILED,
                "On %s, %s.".formatted(host, failure),
                "Check the host's memory and load, then try again."));
  }

  /** {@return the ids of the members that run in the host's own network, as far as they show} */
  public List<String> memberIds() {
    return logs.stream()
        .filter(log -> log.inHostNetwork() && !log.memberId().isEmpty())
        .map(OpenLog::memberId)
        .toList();
  }

  /** Whether an etcd of any cluster runs in the host's own network. */
  public boolean showsAny() {
    return logs.stream().anyMatch(OpenLog::inHostNetwork);
  }

  /**
   * {@return whether an etcd may run that a new member would get in the way of} One with data and
   * ports of its own, such as kubespray's {@code etcd-events}, does not count.
   *
   * @param peerUrl the peer URL of the new member
   */
  public boolean mayUse(URI peerUrl) {
    return !failure.isEmpty()
        || logs.stream().anyMatch(OpenLog::inData)
        || ports.has(MasterIdentity.portOf(peerUrl));
  }

  /** Refuses a host that runs any etcd, by a method that does not find the one it knows there. */
  public static void refuseAny(RemoteHost host, RestoreMethod method, Plan.Builder plan) {
    EtcdProcesses processes = at(host, Optional.empty());
    if (processes.showsAny() || !processes.failure().isEmpty()) {
      String may = processes.showsAny() ? "runs" : "may run";
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "etcd %s on %s, but %s cannot stop it there.".formatted(may, labelOf(host), method),
          "Stop etcd there by hand, and make sure that it does not start again after a reboot.");
    }
  }
}
