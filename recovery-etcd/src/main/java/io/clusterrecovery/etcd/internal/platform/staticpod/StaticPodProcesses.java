package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The processes of a control plane's containers, as the host's kernel has them: the same for every
 * container runtime, and what runs rather than what somebody says of it.
 *
 * @param all those in containers whose program has the name of a control plane's
 */
public record StaticPodProcesses(List<PodProcess> all) {

  /**
   * A process in a container.
   *
   * @param command its command line
   */
  public record PodProcess(long pid, String container, List<String> command) {

    /** Whether it is what the manifest says, with flags behind it or without. */
    boolean runs(PodManifest manifest) {
      List<String> wanted = manifest.command();
      return command.size() >= wanted.size() && command.subList(0, wanted.size()).equals(wanted);
    }

    /** Whether it has the data of that etcd, however it is configured otherwise. */
    boolean isMember(PodManifest etcd) {
      EtcdSettings own = EtcdSettings.ofPod(command, etcd.environment());
      EtcdSettings wanted = StaticPodRules.settings(etcd);
      return own.flags().containsKey("data-dir")
          && Stream.of("name", "data-dir")
              .allMatch(flag -> own.value(flag).equals(wanted.value(flag)));
    }
  }

  public static StaticPodProcesses on(RemoteHost host) {
    return among(HostProcess.on(host));
  }

  static StaticPodProcesses among(List<HostProcess> processes) {
    return new StaticPodProcesses(processes.stream().flatMap(StaticPodProcesses::inPod).toList());
  }

  /** Those of the manifests. */
  List<PodProcess> of(StaticPodFiles files) {
    return all.stream().filter(each -> belongs(each, files)).toList();
  }

  /** The container of that manifest, if it runs. */
  Optional<PodProcess> running(PodManifest manifest) {
    return all.stream().filter(each -> each.runs(manifest)).findFirst();
  }

  private static boolean belongs(PodProcess process, StaticPodFiles files) {
    return files.manifests().values().stream().anyMatch(process::runs)
        || files.etcd().filter(process::isMember).isPresent();
  }

  private static Stream<PodProcess> inPod(HostProcess process) {
    return PodManifest.PROGRAMS.contains(process.program())
        ? process
            .container()
            .map(container -> new PodProcess(process.pid(), container, process.command()))
            .stream()
        : Stream.empty();
  }
}
