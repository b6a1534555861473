package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The host's own etcd program, on data beside the host's. It has no network and none of the host's
 * ports: it would call the old members, and any user of the host could read the cluster's secrets.
 *
 * @param settings those with which the host will start etcd
 */
record IsolatedEtcd(
    RemoteHost host, String program, EtcdSettings settings, String memberName, URI peerUrl) {
  private static final String SCRIPT = HostScripts.load(IsolatedEtcd.class, "isolated-etcd.sh");

  /** The settings without which etcd refuses some data (server/etcdserver/bootstrap.go). */
  private static final List<String> TAKEN_OVER =
      List.of("max-learners", "experimental-max-learners", "v2-deprecation");

  /** On some processors etcd starts only with this variable (server/etcdmain/etcd.go). */
  private static final String ARCHITECTURE = "ETCD_UNSUPPORTED_ARCH";

  /**
   * Runs on data whose log ends with the removal of its own member. etcd applies all that comes
   * before, closes its database, and ends. It needs no quorum for that.
   */
  CommandResult replay(String directory, RunContext run) {
    // A crash costs only this copy.
    return RestoreJob.run(
        host, command(directory, "ETCD_UNSAFE_NO_FSYNC=true", List.of()), line -> {}, run);
  }

  /**
   * Runs until it serves, which it does only as a cluster of one, and with its whole log applied.
   *
   * @return what it has printed: if it has served, the line that names its cluster
   */
  CommandResult serve(String directory, boolean forced, RunContext run) {
    // etcd is killed then, so its database must have each change at once.
    Command command =
        command(
            directory,
            "ETCD_BACKEND_BATCH_LIMIT=1",
            forced ? List.of("--force-new-cluster") : List.of());
    return RestoreJob.run(host, command, line -> {}, run);
  }

  /** A variable that a version of etcd does not know is no error, unlike a flag. */
  Command command(String directory, String variable, List<String> flags) {
    List<String> words = new ArrayList<>(List.of(directory, variable));
    TAKEN_OVER.forEach(flag ->
        settings
            .value(flag)
            .ifPresent(value -> words.add(EtcdSettings.variable(flag) + "=" + value)));
    Optional.ofNullable(settings.environment().get(ARCHITECTURE))
        .ifPresent(value -> words.add(ARCHITECTURE + "=" + value));
    words.addAll(
        List.of(
            program,
            "--name=" + memberName,
            "--data-dir=" + directory,
            // The alarm NOSPACE would stay in the data. The host's etcd raises it if it is due.
            "--quota-backend-bytes=-1",
            "--heartbeat-interval=10",
            "--election-timeout=100",
            "--listen-client-urls=unix://client:1",
            "--listen-peer-urls=unix://peer:1",
            "--advertise-client-urls="
                + settings.value("advertise-client-urls").orElse("http://localhost:2379"),
            "--initial-advertise-peer-urls=" + peerUrl,
            "--initial-cluster=" + memberName + "=" + peerUrl));
    words.addAll(flags);
    return HostScripts.sh(SCRIPT, words);
  }
}
