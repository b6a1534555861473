package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which member sends the snapshot: a pure function of what the members have answered.
 *
 * @param asked the hosts with etcd, in the order of the site
 * @param pinned the site's cluster UID
 */
record SenderRules(List<Answer> asked, Optional<String> pinned) {
  /**
   * What one member has answered.
   *
   * @param failure why it cannot send a snapshot, if it cannot
   * @param current whether it is a voter that has passed a linearizable read
   * @param uid of the cluster in its data, if that can be read
   */
  record Answer(
      String host,
      Optional<Refusal> failure,
      boolean current,
      long revision,
      Optional<String> uid) {}

  /**
   * {@return the first member that is current, or else the one that is furthest} Members of another
   * cluster do not count.
   */
  Optional<Answer> chosen() {
    List<Answer> usable = answering().filter(one -> !isForeign(one)).toList();
    // A member that has founded an empty cluster is current, and has no namespace.
    boolean identified = usable.stream().anyMatch(one -> one.uid().isPresent());
    List<Answer> own = usable.stream().filter(one -> one.uid().isPresent() == identified).toList();
    return own.stream()
        .filter(Answer::current)
        .findFirst()
        .or(() -> own.stream().max(Comparator.comparingLong(Answer::revision)));
  }

  /** {@return why no backup can be taken} */
  List<Refusal> refusals() {
    if (chosen().isEmpty()) {
      return asked.stream()
          .map(
              one ->
                  one.failure()
                      .orElseGet(
                          () ->
                              new Refusal(
                                  Code.SNAPSHOT_OF_OTHER_CLUSTER,
                                  "%s belongs to the cluster %s, but the site's clusterUid is %s."
                                      .formatted(
                                          one.host(), one.uid().orElse(""), pinned.orElse("")),
                                  "Check that the site file names the right hosts. If the cluster was made anew, correct 'clusterUid'.")))
          .toList();
    }
    return pinned.isPresent()
        ? List.of()
        : List.of(
            new Refusal(
                Code.BACKUP_UNSIGNED,
                "The site file does not pin the cluster.",
                chosen()
                    .flatMap(Answer::uid)
                    .map("Add 'clusterUid' to its section 'backup', with this value: %s"::formatted)
                    .orElse(
                        "etcd has no readable namespace kube-system. Add its UID, or a name of your choice, as 'clusterUid' to the section 'backup'.")));
  }

  /** {@return what a person should know of the members} */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    chosen()
        .ifPresent(
            sender -> {
              if (!sender.current()) {
                warnings.add(
                    "No voter has passed a linearizable read. The backup has the data of %s, and is marked as possibly stale."
                        .formatted(sender.host()));
              }
              answering()
                  .filter(this::isForeign)
                  .forEach(
                      one ->
                          warnings.add(
                              "%s belongs to another cluster, and is left out."
                                  .formatted(one.host())));
            });
    return warnings;
  }

  /** {@return whether a host has a member of another cluster, so that its keys may be others} */
  boolean isForeign(String host) {
    return answering().anyMatch(one -> one.host().equals(host) && isForeign(one));
  }

  private boolean isForeign(Answer one) {
    return pinned.isPresent() && one.uid().isPresent() && !one.uid().equals(pinned);
  }

  private Stream<Answer> answering() {
    return asked.stream().filter(one -> one.failure().isEmpty());
  }
}
