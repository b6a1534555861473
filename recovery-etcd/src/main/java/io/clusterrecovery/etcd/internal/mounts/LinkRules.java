package io.clusterrecovery.etcd.internal.mounts;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.host.HostPath;
import io.clusterrecovery.etcd.internal.mounts.DataMounts.Link;
import java.util.List;
import java.util.Optional;

/**
 * Which symbolic links in etcd's data an operation cannot carry over: a pure function of what was
 * seen. A link that is moved aside with the old data still leads to its part of it, and comes back
 * with it in a rollback.
 */
final class LinkRules {
  private LinkRules() {}

  static List<Refusal> refusals(String host, DataMounts seen, DataFate fate) {
    return seen.links().stream()
        .flatMap(link -> why(link, seen, fate).map(why -> refusal(host, link, why)).stream())
        .toList();
  }

  /** The plan's notes on links that are no obstacle. */
  static List<String> notes(String host, DataMounts seen, DataFate fate) {
    return seen.links().stream()
        .filter(link -> isInData(link, seen) && why(link, seen, fate).isEmpty())
        .map(link ->
            "On %s, %s is a link to %s. The link moves aside with the old data. The new data is in the data directory itself."
                .formatted(host, link.path(), link.target()))
        .toList();
  }

  private static Optional<String> why(Link link, DataMounts seen, DataFate fate) {
    if (!isInData(link, seen)) {
      return fate == DataFate.REMOVED
          ? Optional.of(
              "The recovery script deletes the link, and then writes the new data to another disk.")
          : Optional.empty();
    }
    if (fate == DataFate.COPIED) {
      return Optional.of(
          "A copy of the data contains only the link, not the files behind it. A rollback would then find the new data instead of the old.");
    }
    boolean whole = link.path().equals(seen.directory() + "/member");
    return whole && !link.target().startsWith("/")
        ? Optional.of("The link is relative, so it breaks when it is moved aside.")
        : Optional.empty();
  }

  private static boolean isInData(Link link, DataMounts seen) {
    return !link.path().equals(seen.directory());
  }

  private static Refusal refusal(String host, Link link, String why) {
    return new Refusal(
        Code.ETCD_CONFIG_UNSUPPORTED,
        "On %s, %s is a link to %s. %s".formatted(host, link.path(), link.target(), why),
        "Replace the link by the files that it leads to. Stop etcd there. Run: cp -aL %1$s %1$s.new && rm %1$s && mv -T %1$s.new %1$s. Start etcd again if it ran, and plan again."
            .formatted(HostPath.quoted(link.path())));
  }
}
