package io.clusterrecovery.aws.internal.dns;

import java.util.List;
import java.util.Map;

/**
 * The settings that decide the answers for a zone's names, besides its records.
 *
 * @param inner private zones of the same VPCs, below this zone's name
 * @param checks the account's health checks by id; empty if no record has one, or if they cannot be
 *     read
 * @param warnings one for each part that could not be read
 */
record ZoneContext(List<InnerZone> inner, Map<String, Check> checks, List<String> warnings) {
  static final ZoneContext NONE = new ZoneContext(List.of(), Map.of(), List.of());

  /** A VPC's resolver asks only the most specific zone for a name. */
  record InnerZone(String id, String name, String vpc) {
    @Override
    public String toString() {
      return "the private zone %s (%s) of %s".formatted(id, name, vpc);
    }
  }

  /**
   * A health check.
   *
   * @param host the address that it asks, or else the name; empty if it asks no host
   * @param children the checks that a calculated one consists of
   */
  record Check(String id, String host, List<String> children) {}
}
