package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import java.util.Optional;

/** Which etcd a host has: by the program of its container, else by the name of its image. */
final class StaticPodVersion {
  private static final String ASK =
      """
      program=$(readlink "/proc/$1/exe") && exec "/proc/$1/root$program" --version
      """;

  private StaticPodVersion() {}

  static Optional<Version> of(RemoteHost host, PodManifest etcd) {
    return StaticPodProcesses.on(host)
        .running(etcd)
        .flatMap(process -> asked(host, process.pid()))
        .or(() -> Version.in(etcd.image().replaceFirst("@.*", "").replaceFirst(".*:v?", "")));
  }

  private static Optional<Version> asked(RemoteHost host, long pid) {
    return Reading.of(() ->
            HostCommands.ask(
                host, "etcd --version", HostScripts.sh(ASK, String.valueOf(pid)).asRoot()))
        .orNote("the version of the running etcd")
        .filter(CommandResult::succeeded)
        .flatMap(said -> Version.in(said.wholeOut()));
  }
}
