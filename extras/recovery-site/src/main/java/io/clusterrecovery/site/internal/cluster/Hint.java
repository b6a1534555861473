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
 * @param namesake the address of a host with the same member name, if the person has named it as
 *     their own
 */
public record Hint(
    String name,
    String address,
    String finding,
    Doubt doubt,
    Optional<Claim> claim,
    Optional<String> namesake,
    Data data) {

  /**
   * The facts in the host's etcd data that other steps need.
   *
   * @param serving the id of its member, if that has quorum
   * @param likeMaster whether it has a described master's name and address, and nothing shows that
   *     it is another cluster's
   * @param dropped whether this cluster has dropped its member
   * @param displaces the member of a backup or snapshot whose address it has, with another cluster
   */
  public record Data(
      Optional<String> serving, boolean likeMaster, boolean dropped, Optional<String> displaces) {
    public static final Data NONE = new Data(Optional.empty(), false, false, Optional.empty());
  }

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
        "If that host belongs to another cluster, such as a copy or its original, say so with %s. %s"
            .formatted(
                Setting.FOREIGN_HOST.quoting(address),
                chooseNamesake()
                    .orElse(
                        "Only if it is a master of this cluster, diagnose again with %s; to give it up instead, switch it off, and keep it off."
                            .formatted(Setting.OWN_HOST.quoting(address)))));
  }

  /** {@return the way on, if naming this host too would not help} */
  public Optional<String> chooseNamesake() {
    return namesake.map(named ->
        "Only one host can be %1$s, and you have named %2$s. To keep that host, switch off %3$s, and keep it off. To keep %3$s, switch off %2$s, and give only %4$s."
            .formatted(name, named, address, Setting.OWN_HOST.quoting(address)));
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(name, address);
  }
}
