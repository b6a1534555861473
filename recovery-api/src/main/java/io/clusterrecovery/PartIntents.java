package io.clusterrecovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Describes the parts of a recovery, as far as its settings tell before the restore. */
record PartIntents(RecoverySettings<?> recovery) {

  /** {@return what the part will do for all new masters; empty if it only repeats the title} */
  Optional<String> of(RecoveryPart part) {
    List<String> names = recovery.masters().names();
    return of(part, names.isEmpty() ? "the new masters" : String.join(", ", names));
  }

  /** {@return what the part will do for these new masters} */
  Optional<String> of(RecoveryPart part, String fresh) {
    return Optional.ofNullable(
        switch (part) {
          case RESTORE, MASTERS, API, OPERATORS, CLEANING, BACKUP -> null;
          case FORGETTING ->
              forgotten().isEmpty() ? null : "delete the nodes " + String.join(", ", forgotten());
          case APPROVAL -> "approve the requests of %s, and no others".formatted(fresh);
          case NODES ->
              recovery.hasNewMasters()
                  ? "wait until the survivors and the new masters are Ready"
                  : "wait until the survivors' nodes are Ready";
          case DNS -> dns(fresh);
          case BALANCER ->
              (recovery.hasNewMasters()
                      ? "register the addresses of " + fresh
                      : "keep %s registered"
                          .formatted(
                              String.join(
                                  ", ",
                                  recovery.survivors().stream().map(Master::address).toList())))
                  + (recovery.lost().isEmpty() ? "" : ", and deregister " + lost(Master::address));
          case GROWTH -> "add %s to etcd".formatted(fresh);
        });
  }

  /** An empty host that became the survivor keeps the node that has its name. */
  private List<String> forgotten() {
    List<String> staying = recovery.survivors().stream().map(Master::name).toList();
    return recovery.lost().stream()
        .map(Master::name)
        .filter(name -> !staying.contains(name))
        .toList();
  }

  private String dns(String fresh) {
    List<String> names = recovery.names();
    if (names.isEmpty() && !recovery.hasNewMasters()) {
      return recovery.lost().isEmpty()
          ? "check that the DNS zone can be read"
          : "look for DNS records that still lead to " + lost(Master::address);
    }
    if (names.isEmpty()) {
      return "replace %s by the addresses of %s in all records"
          .formatted(lost(Master::address), fresh);
    }
    List<String> hosts = new ArrayList<>();
    recovery.survivors().forEach(master -> hosts.add(master.address()));
    hosts.addAll(recovery.masters().names());
    return IntStream.range(0, names.size())
        .mapToObj(i -> names.get(i) + " to " + (i < hosts.size() ? hosts.get(i) : "a new master"))
        .collect(Collectors.joining(", ", "point ", ""));
  }

  private String lost(Function<Master, String> by) {
    return recovery.lost().stream().map(by).collect(Collectors.joining(", "));
  }
}
