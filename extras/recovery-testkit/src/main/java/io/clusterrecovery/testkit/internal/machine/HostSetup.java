package io.clusterrecovery.testkit.internal.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings of a new host.
 *
 * @param layers read-only trees it lies over, topmost first
 * @param binds options of systemd-nspawn for folders of the machine that it sees
 * @param pods whether it runs pods
 */
public record HostSetup(
    String labId,
    String name,
    String address,
    List<Path> layers,
    List<String> binds,
    boolean pods) {
  public HostSetup {
    layers = List.copyOf(layers);
    binds = List.copyOf(binds);
  }

  public List<String> options(HostFolder folder) {
    List<String> options = new ArrayList<>();
    // An overlay on an overlay is refused, so containers need a plain folder for theirs.
    options.add("--bind=" + folder.containerd() + ":/var/lib/containerd");
    options.addAll(binds);
    return options;
  }
}
