package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.internal.shared.net.DnsName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Names of records, and how they are completed by the zone's. */
public final class DnsNames {

  private DnsNames() {}

  /** Route 53's sort key: the labels from the last to the first, with a dot at the end. */
  static String sortKey(String name) {
    List<String> labels = new ArrayList<>(List.of(name.split("\\.", -1)));
    Collections.reverse(labels);
    return String.join(".", labels) + ".";
  }

  /** The host in a value of an SRV record, which is its last field (RFC 2782). */
  static String serviceTarget(String value) {
    String entry = value.strip();
    return DnsName.normalized(entry.substring(entry.lastIndexOf(' ') + 1));
  }

  public static String zoneId(String id) {
    return id.replaceFirst("^/hostedzone/", "");
  }

  /** The whole name; empty when it lies outside of the zone. */
  static Optional<String> within(String zone, String name) {
    if (name.equals(zone) || name.endsWith("." + zone)) {
      return Optional.of(name);
    }
    return name.contains(".") ? Optional.empty() : Optional.of(name + "." + zone);
  }
}
