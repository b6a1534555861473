package io.clusterrecovery.etcd.internal.platform.systemd;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.staticpod.PodGroup;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodHost;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodRuntime;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A control plane of static pods beside etcd's unit, as kubespray installs it. Each API server
 * there lists all members. Without a fence, it would serve the restored state past the hold, and
 * its controllers would act.
 */
record ClientPods(RemoteHost host, HostInventory inventory) {
  /** {@return their fence} A control plane that uses another etcd is left alone. */
  Actions fence(EtcdSettings etcd, String runFolder, Plan.Builder plan) {
    StaticPodFiles files = StaticPodFiles.in(inventory, runFolder);
    return files.etcd().isEmpty() && uses(files, etcd)
        ? new StaticPodRuntime(host, inventory, files).fence(plan)
        : Actions.NONE;
  }

  /** {@return the end of any run's fence} */
  Actions unfence() {
    return findFenced().map(PodGroup::unfencing).orElse(Actions.NONE);
  }

  /** Ends the fence as a part of a join, whose plan has no change for that. */
  void lift() {
    findFenced().ifPresent(PodGroup::unfence);
  }

  /** {@return how a person ends the fence, if there is one} */
  Optional<String> describeUnfence() {
    return findFenced().map(PodGroup::describeUnfence);
  }

  private Optional<PodGroup> findFenced() {
    if (inventory.manifestsAside().isEmpty()) {
      return Optional.empty();
    }
    return StaticPodRuntime.fencedFiles(host, inventory)
        .filter(files -> files.etcd().isEmpty())
        .map(files -> new StaticPodHost(host, files).group());
  }

  private static boolean uses(StaticPodFiles files, EtcdSettings etcd) {
    List<String> own =
        Stream.of("advertise-client-urls", "listen-client-urls")
            .flatMap(flag -> split(etcd.value(flag)))
            .toList();
    return files.manifests().values().stream()
        .flatMap(pod -> split(pod.flag("--etcd-servers")))
        .anyMatch(own::contains);
  }

  private static Stream<String> split(Optional<String> urls) {
    return urls.stream().flatMap(list -> Stream.of(list.split(",", -1)));
  }
}
