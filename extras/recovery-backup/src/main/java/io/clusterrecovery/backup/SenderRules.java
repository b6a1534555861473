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
 */
record SenderRules(List<Answer> asked, Trust trust) {

  /** The revision of an etcd to which nothing was written (etcd's {@code mvcc/kvstore.go}). */
  private static final long EMPTY = 1;

  private static final String LOST =
      "If etcd has lost its data, restore a backup with 'recover rewind'; 'recover backup list' shows them. ";

  /**
   * What one member has answered.
   *
   * @param failure why it cannot send a snapshot, if it cannot
   * @param current whether it is a voter that has passed a linearizable read
   * @param kubernetes whether it has the namespace {@code kube-system}, which may be encrypted
   * @param uid of that namespace, if it can be read
   */
  record Answer(
      String host,
      Optional<Refusal> failure,
      boolean current,
      long revision,
      boolean kubernetes,
      Optional<String> uid) {}

  /**
   * {@return the first member that is current, or else the one that is furthest} Members without
   * the cluster's data do not count.
   */
  Optional<Answer> chosen() {
    List<Answer> usable = answering().filter(one -> unfit(one).isEmpty()).toList();
    // A member that has founded another cluster is current too, so a UID counts for more.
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
      return asked.stream().flatMap(one -> one.failure().or(() -> unfit(one)).stream()).toList();
    }
    return trust.clusterUid().isPresent()
        ? List.of()
        : List.of(
            new Refusal(
                Code.BACKUP_UNSIGNED,
                "The site file does not pin the cluster.",
                howToPin(chosen().orElseThrow())));
  }

  private static String howToPin(Answer sender) {
    if (sender.uid().isPresent()) {
      return "Add 'clusterUid' to its section 'backup', with this value: " + sender.uid().get();
    }
    return sender.kubernetes()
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
              "Check that the site file names the right hosts. If the cluster was made anew on purpose, correct 'clusterUid'."));
    }
    if (one.revision() <= EMPTY) {
      return Optional.of(
          new Refusal(
              Code.SNAPSHOT_OF_OTHER_CLUSTER,
              "etcd on %s is empty: nothing was ever written to it.".formatted(one.host()),
              LOST + "If it is new, take the backup after its first write."));
    }
    if (trust.pinsKubernetes() && !one.kubernetes()) {
      return Optional.of(
          new Refusal(
              Code.SNAPSHOT_OF_OTHER_CLUSTER,
              "etcd on %s has no namespace kube-system, so it does not hold the cluster %s."
                  .formatted(one.host(), pinned),
              LOST
                  + "For an etcd without Kubernetes, let 'clusterUid' be a name that is no UUID."));
    }
    return Optional.empty();
  }

  /**
   * {@return the gap of a backup whose revision is lower than that of an earlier one} Without a
   * UID, nothing else shows that etcd has lost its data.
   */
  Optional<String> gapSince(Backup previous) {
    return chosen()
        .filter(sender -> sender.revision() < previous.revision())
        .map(
            sender ->
                "etcd's revision went back from %s to %s, as after a loss of data or a restore. This backup may lack data that %s holds."
                    .formatted(previous.revision(), sender.revision(), previous.name()));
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
}
