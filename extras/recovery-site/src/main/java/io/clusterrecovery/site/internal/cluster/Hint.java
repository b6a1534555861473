package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import java.util.Optional;

/**
 * A host that the search has met, and that is not in the {@link Scope}. It is only text, so no code
 * can connect to it.
 *
 * @param name that of its member
 * @param finding a sentence that says how the host was found, and why it is left alone
 */
public record Hint(
    String name, String address, String finding, Doubt doubt, Optional<Claim> claim) {

  /**
   * The host's etcd lists a master that knows no other, by name and address.
   *
   * @param lone the name of that master
   * @param members the size of that list
   */
  public record Claim(String lone, int members, boolean quorum) {}

  /** The chance that the host is this cluster's master all the same, the highest first. */
  public enum Doubt {
    /** Its data may continue this cluster, so a restore needs the person's word. */
    OPEN,
    /** Nothing shows either. */
    UNPROVEN,
    /** The UID, the ids or the person say that it is another cluster's. */
    NONE
  }

  /** {@return the reason against a restore while the doubt is open} */
  Refusal objection() {
    return new Refusal(
        Code.QUORUM_UNKNOWN,
        "This cluster may live on at %s, and a restore would then make a second one. %s"
            .formatted(this, finding),
        "If that host belongs to another cluster, such as a copy or its original, say so with %s. Only if it is a master of this cluster, diagnose again with %s; to give it up instead, switch it off, and keep it off."
            .formatted(Setting.FOREIGN_HOST.quoting(address), Setting.OWN_HOST.quoting(address)));
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(name, address);
  }
}
