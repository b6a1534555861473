package io.clusterrecovery.aws.internal.dns;

/**
 * The identity of a record set in its zone.
 *
 * @param name its whole name, without the dot at the end
 * @param setIdentifier empty for a record without a routing policy
 */
public record RecordId(String name, String type, String setIdentifier) {
  static RecordId plain(String name, String type) {
    return new RecordId(name, type, "");
  }

  @Override
  public String toString() {
    return name + " " + type + (setIdentifier.isEmpty() ? "" : " '" + setIdentifier + "'");
  }
}
