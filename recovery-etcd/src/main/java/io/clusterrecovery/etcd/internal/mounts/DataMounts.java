package io.clusterrecovery.etcd.internal.mounts;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostWrites;
import java.util.List;

/**
 * A host's present mounts, mounts at boot and links that may concern etcd's data.
 *
 * @param directory etcd's data directory, as it is configured
 * @param real the same without any link
 * @param mounted every mount point there is now
 * @param atBoot every mount that is configured, whether it is made now or not
 * @param links symbolic links at the data directory and in its folder {@code member}
 * @param readOnly whether the data directory is on a read-only file system
 */
public record DataMounts(
    String directory,
    String real,
    List<String> mounted,
    List<BootMount> atBoot,
    List<Link> links,
    boolean readOnly) {

  /** A symbolic link, and what it names. */
  record Link(String path, String target) {}

  /** Copies the lists. */
  public DataMounts {
    mounted = List.copyOf(mounted);
    atBoot = List.copyOf(atBoot);
    links = List.copyOf(links);
  }

  /** Looks at a host, and adds to a plan what speaks against that fate of its data. */
  public static void judge(
      RemoteHost host, String dataDirectory, DataFate fate, Plan.Builder plan) {
    DataMounts seen = MountObserver.at(host, dataDirectory);
    if (seen.readOnly()) {
      plan.refuse(HostWrites.readOnly(labelOf(host), dataDirectory));
    }
    MountRules.refusals(labelOf(host), seen, fate).forEach(plan::refuse);
    LinkRules.refusals(labelOf(host), seen, fate).forEach(plan::refuse);
    LinkRules.notes(labelOf(host), seen, fate).forEach(plan::note);
  }
}
