package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code kubeadm join} as it runs on a host by itself, found again by the member's name.
 *
 * @param host the host
 * @param member the member's name
 */
public record KubeadmJob(RemoteHost host, String member) {
  private static final String FILE = "/run/cluster-recovery-join.yaml";

  /** Has the further files of a join, and goes with the configuration. */
  static final String FOLDER = FILE + ".d";

  static final String DISCOVERY = FOLDER + "/discovery.conf";

  private static final String DETOUR =
      ToolFolders.IN_PATH + HostScripts.text(KubeadmJob.class, "endpoint-detour.sh");

  /** The job prints this line if it could not revoke its token. */
  static final String NOT_REVOKED = "The join token was not revoked.";

  /**
   * Arguments: the configuration, which is gone however kubeadm ends, unless it is killed, and
   * etcd's data directory, unless all checks are ignored. kubeadm wants that folder to be empty.
   * One that is a file system of its own has {@code lost+found}, and old data that was moved aside.
   *
   * <p>For a token of the SDK, three more: the script that revokes it, and the script's arguments.
   * The kubelet needs the token until kubeadm ends, and the SDK may not run any more by then.
   *
   * <p>A sixth is the cluster's endpoint, if that is this host. kubeadm then reaches that server in
   * its place.
   */
  static final String JOIN =
      DETOUR
          + """
          config=$1 data=$2 revoke=${3:-} server=${4:-} member=${5:-} own=${6:-}
          trap 'rm -rf -- "$config" "$config.d"' EXIT
          set --
          kept=$(ls -A -- "$data" 2>/dev/null)
          others=$(printf '%s' "$kept" | grep -vxE 'lost[+]found|recovery-.*')
          [ -z "$kept" ] || [ -n "$others" ] ||
            set -- "--ignore-preflight-errors=DirAvailable-$(printf '%s' "$data" | tr / -)"
          [ -z "$own" ] || begin_detour "$own" "$server" || exit
          kubeadm join --config "$config" "$@"
          status=$?
          end_detour || status=$?
          [ -z "$revoke" ] || sh -c "$revoke" sh "$server" "$member" > /dev/null 2>&1 ||
          """
          + "echo '"
          + NOT_REVOKED
          + "'\nexit $status\n";

  private static final String RESET =
      ToolFolders.IN_PATH + HostScripts.load(KubeadmJob.class, "reset-host.sh");

  private static final Duration RESET_LIMIT = Duration.ofMinutes(5);

  boolean exists() {
    return host.find(name()).isPresent();
  }

  /**
   * Starts it, unless it was started before.
   *
   * @param invitation has the token that the job revokes when kubeadm has ended
   * @param ownEndpoint the cluster's endpoint, if that leads only to this host
   */
  void start(
      Secret configuration,
      String dataDirectory,
      Optional<KubeadmMaster.Invitation> invitation,
      Optional<String> ownEndpoint) {
    HostFile.write(host, FILE, configuration);
    invitation.ifPresent(made -> HostFile.write(host, DISCOVERY, made.kubeconfig()));
    String revoke = invitation.isPresent() ? KubeadmMaster.REVOKE_FROM_NEW_HOST : "";
    String server = invitation.map(KubeadmMaster.Invitation::server).orElse("");
    String data = JoinConfigurationRules.preflight(configuration).ignoresAll() ? "" : dataDirectory;
    host.start(
        name(),
        HostScripts.sh(JOIN, FILE, data, revoke, server, member, ownEndpoint.orElse("")).asRoot());
  }

  /** The job's result; empty while it runs, or was never started. */
  Optional<CommandResult> result() {
    return host.find(name()).flatMap(DetachedCommand::result);
  }

  /** Ends it and whatever it has started itself. */
  void stop() {
    host.find(name()).ifPresent(DetachedCommand::stop);
    runChecked(
        host,
        "removing the join configuration",
        HostScripts.sh(DETOUR + "rm -rf -- \"$@\" && end_detour", FILE, FOLDER).asRoot());
  }

  /**
   * Undoes what it has made of the host, and forgets it. The member is off the list already, and
   * its data was moved aside, so kubeadm must do neither.
   *
   * @param copy the folder that gets the files which kubeadm deletes
   * @param keep whether that folder stays. After a failed join, the host must not keep the
   *     cluster's keys
   * @param putBack further files that the host keeps
   * @param criSocket the socket of the container runtime; kubeadm fails without it where a host has
   *     two
   */
  void reset(String copy, boolean keep, List<String> putBack, Optional<String> criSocket) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                copy,
                String.valueOf(keep),
                String.join(" ", putBack),
                "--force",
                "--skip-phases=remove-etcd-member"));
    criSocket.ifPresent(socket -> arguments.add("--cri-socket=" + socket));
    runChecked(host, "kubeadm reset", HostScripts.sh(RESET, arguments).asRoot().limit(RESET_LIMIT));
    host.find(name()).ifPresent(DetachedCommand::remove);
  }

  private String name() {
    return "kubeadm-join-" + member.replaceAll("[^a-zA-Z0-9._-]", "_");
  }
}
