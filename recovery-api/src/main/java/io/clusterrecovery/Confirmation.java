package io.clusterrecovery;

/**
 * Is asked before each change whether the run may make it. The question is asked on the thread that
 * will make the change, and this thread waits for the answer. The run's deadline continues during
 * that time.
 */
@FunctionalInterface
public interface Confirmation {

  /** A confirmation that lets every change be made. */
  Confirmation ALL = (step, change) -> true;

  /**
   * {@return whether to make the change} If not, the run ends there with {@link
   * Code#NOT_CONFIRMED}, and can be resumed.
   *
   * @param step the step that would make it
   * @param change the change; {@link Change#undo()} tells whether it can be taken back
   */
  boolean confirms(String step, Change change);

  /**
   * {@return whether this change needs a confirmation} If not, the run makes it without calling
   * {@link #confirms}, and the report does not say that a person confirmed it. The default
   * implementation returns true.
   */
  default boolean asksAbout(String step, Change change) {
    return true;
  }
}
