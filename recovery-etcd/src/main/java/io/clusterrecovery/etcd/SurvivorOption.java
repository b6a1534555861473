package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One choice for a restore, a member's data or a snapshot, and what that choice would lose.
 *
 * @param name the member's name, or {@code snapshot}
 * @param what {@code voter}, {@code learner}, {@code database copy} for a member whose log is of no
 *     use, or the path of the snapshot
 * @param commitIndex the highest raft index that is known to be committed
 * @param revision its newest revision
 * @param newest the newest time in it, if any can be read
 * @param revisionsLost by how many revisions the newest choice is ahead; the real loss may be
 *     larger, because the data of the lost members is unknown
 * @param timeLost how much newer the newest choice is, if both times can be read
 */
public record SurvivorOption(
    String name,
    String what,
    long commitIndex,
    long revision,
    Optional<Instant> newest,
    long revisionsLost,
    Optional<Duration> timeLost) {

  /** {@return the words of {@link #toString()}, with control characters as they are} */
  public String phrase() {
    return "%s (%s): raft index %s, revision %s%s; %s"
        .formatted(
            name,
            what,
            commitIndex,
            revision,
            newest.map(at -> ", newest time " + at).orElse(""),
            loss());
  }

  @Override
  public String toString() {
    return Printable.line(phrase());
  }

  private String loss() {
    boolean none = revisionsLost == 0 && timeLost.orElse(Duration.ZERO).isZero();
    return none
        ? "no other choice is newer"
        : "would lose %s revisions%s"
            .formatted(revisionsLost, timeLost.map(t -> ", " + t.toSeconds() + " s").orElse(""));
  }
}
