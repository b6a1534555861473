package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.text.ChangeSentence;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One change that a plan contains.
 *
 * @param id stable across plans and runs: the same change in the same place has the same id, so
 *     that a journal can be compared with a plan
 * @param what a short phrase for the change, such as "stop etcd"; it may name the target, such as
 *     "delete the node master-1"
 * @param on the target of the change: a host, a record, a target group, a member
 * @param from the state before the change
 * @param to the state after the change
 * @param undo whether the change can be undone
 */
public record Change(String id, String what, String on, String from, String to, Undo undo) {

  /** Whether a change can be undone. */
  public enum Undo {
    /** The change can be undone. */
    POSSIBLE,
    /** The change cannot be undone. */
    IMPOSSIBLE
  }

  /** Checks for null. */
  public Change {
    requireNonNull(id, "id");
    requireNonNull(what, "what");
    requireNonNull(on, "on");
    requireNonNull(from, "from");
    requireNonNull(to, "to");
    requireNonNull(undo, "undo");
  }

  /** {@return a change that can be undone} */
  public static Change of(String id, String what, String on, String from, String to) {
    return new Change(id, what, on, from, to, Undo.POSSIBLE);
  }

  /** {@return this change, marked as one that cannot be undone} */
  public Change withoutUndo() {
    return new Change(id, what, on, from, to, Undo.IMPOSSIBLE);
  }

  /** {@return what is done and where, as people say it: "stop etcd on master-0"} */
  public String phrase() {
    return ChangeSentence.phrase(this);
  }

  /** {@return one line for each change, for the text of a result} */
  public static String lines(List<Change> changed) {
    return changed.isEmpty()
        ? "\n  nothing was changed"
        : changed.stream()
            .map(change -> "\n  changed: " + Printable.line(change.phrase()))
            .collect(Collectors.joining());
  }

  @Override
  public String toString() {
    return Printable.line("%s: from %s to %s".formatted(phrase(), from, to));
  }
}
