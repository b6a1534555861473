package io.clusterrecovery.site;

/**
 * A host that the search has met, and that is not in the {@link Scope}. It is only text, so no code
 * can connect to it.
 *
 * @param name that of its member
 * @param finding a sentence that says how the host was found, and why it is left alone
 */
record Hint(String name, String address, String finding, Doubt doubt) {

  /** The chance that the host is this cluster's master all the same, the highest first. */
  enum Doubt {
    /** Its data may continue this cluster, so a restore needs the person's word. */
    OPEN,
    /** Nothing shows either. */
    UNPROVEN,
    /** The UID, the ids or the person say that it is another cluster's. */
    NONE
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(name, address);
  }
}
