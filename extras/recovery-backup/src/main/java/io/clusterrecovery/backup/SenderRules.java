package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which member sends the snapshot: a pure function of what the members have answered.
 *
 * @param asked the hosts with etcd, in the order of the site
 * @param together whether the members on two hosts that have answered are of one etcd cluster
 * @param kept the hosts of a cluster that has provably taken the place of another; or none
 */
record SenderRules(
    List<Answer> asked,
    BiPredicate<String, String> together,
    List<String> kept,
    OriginProofRules trust) {

  private static final String LOST =
      "If etcd has lost its data, restore a backup with 'recover rewind'; 'recover backup list' shows them. ";

  enum Keys {
    NONE,
    /** Some, but not the namespace {@code kube-system}. */
    OTHER,
    /** That namespace is among them, and may be encrypted. */
    KUBERNETES
  }

  /**
   * One member's answer.
   *
   * @param failure why it cannot send a snapshot, if it cannot
   * @param current whether it is a voter that has passed a linearizable read
   * @param uid of the namespace {@code kube-system}, if that can be read
   */
  record Answer(
      String host,
      Optional<Refusal> failure,
      boolean current,
      long revision,
      Keys keys,
      Optional<String> uid) {}

  /**
   * {@return the first member that is current, or else the one that is furthest} Only members of
   * the majority count.
   */
  Optional<Answer> chosen() {
    List<Answer> own = majority();
    return own.stream()
        .filter(Answer::current)
        .findFirst()
        .or(() -> own.stream().max(Comparator.comparingLong(Answer::revision)));
  }

  /**
   * {@return the members that may have the cluster's data} One that shows the UID is surer than one
   * that does not.
   */
  private List<Answer> candidates() {
    List<Answer> usable = answering().filter(one -> unfit(one).isEmpty()).toList();
    boolean identified = usable.stream().anyMatch(one -> one.uid().isPresent());
    return usable.stream().filter(one -> one.uid().isPresent() == identified).toList();
  }

  /**
   * {@return the candidates of one etcd cluster, if they are more than half of all} A member that
   * has founded a cluster of its own is current too. After a restore the old side is the larger
   * one, so it does not count.
   */
  private List<Answer> majority() {
    List<Answer> proven = candidates().stream().filter(one -> kept.contains(one.host())).toList();
    List<Answer> all = proven.isEmpty() ? candidates() : proven;
    return all.stream()
        .map(one -> all.stream().filter(other -> together.test(one.host(), other.host())).toList())
        .max(Comparator.comparingInt(List::size))
        .filter(side -> side.size() * 2 > all.size())
        .orElse(List.of());
  }

  /** {@return whether the members that may have the data are of more than one cluster} */
  boolean isSplit() {
    return majority().size() < candidates().size();
  }

  /** {@return why no backup can be taken} */
  List<Refusal> refusals() {
    if (candidates().isEmpty()) {
      return asked.stream().flatMap(one -> one.failure().or(() -> unfit(one)).stream()).toList();
    }
    if (majority().isEmpty()) {
      return List.of(
          new Refusal(
              Code.SNAPSHOT_OF_OTHER_CLUSTER,
              "The members on %s belong to different clusters of etcd, and the SDK cannot tell which one has your data."
                  .formatted(hosts(candidates())),
              "Run 'recover diagnose', and give one cluster up. Then take the backup again."));
    }
    return trust.clusterUid().isPresent()
        ? List.of()
        : List.of(
            new Refusal(
                Code.BACKUP_UNSIGNED,
                "The site file does not pin the cluster with 'clusterUid', so the SDK cannot sign the backup: a signature names its cluster.",
                howToPin(chosen().orElseThrow())));
  }

  private static String howToPin(Answer sender) {
    if (sender.uid().isPresent()) {
      return "Add 'clusterUid' to its section 'backup', with this value: " + sender.uid().get();
    }
    return sender.keys() == Keys.KUBERNETES
        ? "Add 'clusterUid' to its section 'backup', with the value that this prints: kubectl get namespace kube-system -o jsonpath={.metadata.uid}"
        : "etcd has no namespace kube-system. Add a name of your choice as 'clusterUid' to the section 'backup'.";
  }

  /** {@return why the data of a member that has answered is not the cluster's, if it is not} */
  private Optional<Refusal> unfit(Answer one) {
    String pinned = trust.clusterUid().orElse("");
    if (isForeign(one)) {
      return Optional.of(
          new Refusal(
              Code.SNAPSHOT_OF_OTHER_CLUSTER,
              "%s belongs to the cluster %s, but the site's clusterUid is %s."
                  .formatted(one.host(), one.uid().orElse(""), pinned),
              "Check that the site file names the right hosts. If etcd has lost its data, an API server has founded that cluster: stop etcd, move its data aside, and let 'recover diagnose' print the restore. Correct 'clusterUid' only if the cluster was made anew on purpose."));
    }
    if (one.keys() == Keys.NONE) {
      return Optional.of(
          new Refusal(
              Code.ETCD_DATA_LOST,
              "etcd on %s has no keys.".formatted(one.host()),
              LOST + "If it is new, take the backup after its first write."));
    }
    if (trust.pinsKubernetes() && one.keys() == Keys.OTHER) {
      return Optional.of(
          new Refusal(
              Code.ETCD_DATA_LOST,
              "etcd on %s has no namespace kube-system, so it does not hold the cluster %s."
                  .formatted(one.host(), pinned),
              LOST
                  + "If this etcd never served Kubernetes, let 'clusterUid' be a name that is no UUID."));
    }
    return Optional.empty();
  }

  /**
   * {@return the refusal of a lower revision than the previous backup's} If the UID proves the
   * cluster, the cause is a restore, and that is only a gap.
   */
  Optional<Refusal> lossSince(String backup, long revision) {
    return chosen().flatMap(Answer::uid).isEmpty()
        ? wentBack(backup, revision)
            .map(found ->
                new Refusal(
                    Code.ETCD_DATA_LOST,
                    found,
                    LOST
                        + "If you have restored older data on purpose, take one backup with %s."
                            .formatted(Setting.LOWER_REVISION)))
        : Optional.empty();
  }

  private Optional<String> wentBack(String backup, long revision) {
    return chosen()
        .filter(sender -> sender.revision() < revision)
        .map(sender ->
            "etcd's revision went back from %s to %s, so etcd lacks data that the backup %s holds."
                .formatted(revision, sender.revision(), backup));
  }

  /** {@return the data that the snapshot may lack} */
  List<String> gaps(Optional<Backup> previous) {
    List<String> gaps = new ArrayList<>();
    previous.flatMap(backup -> wentBack(backup.name(), backup.revision())).ifPresent(gaps::add);
    List<Answer> apart = new ArrayList<>(candidates());
    apart.removeAll(majority());
    if (!apart.isEmpty()) {
      gaps.add(
          "The backup lacks the data on %s, which belongs to a second cluster of etcd. Run 'recover diagnose'."
              .formatted(hosts(apart)));
    }
    return gaps;
  }

  /** {@return what a person should know of the members} */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    chosen()
        .ifPresent(sender -> {
          if (!sender.current()) {
            warnings.add(
                "No voter has passed a linearizable read. The backup has the data of %s, and is marked as possibly stale."
                    .formatted(sender.host()));
          }
          if (trust.pinsKubernetes() && sender.uid().isEmpty()) {
            warnings.add(
                "The namespace kube-system is encrypted, so the site's clusterUid was not checked.");
          }
          answering()
              .flatMap(one -> unfit(one).stream())
              .forEach(why -> warnings.add(why.found() + " That member is left out."));
        });
    return warnings;
  }

  /** {@return whether a host has a member of another cluster, so that its keys may be others} */
  boolean isForeign(String host) {
    return answering().anyMatch(one -> one.host().equals(host) && isForeign(one));
  }

  private boolean isForeign(Answer one) {
    return trust.clusterUid().isPresent()
        && one.uid().isPresent()
        && !one.uid().equals(trust.clusterUid());
  }

  private Stream<Answer> answering() {
    return asked.stream().filter(one -> one.failure().isEmpty());
  }

  private static String hosts(List<Answer> members) {
    return members.stream().map(Answer::host).collect(Collectors.joining(", "));
  }
}
