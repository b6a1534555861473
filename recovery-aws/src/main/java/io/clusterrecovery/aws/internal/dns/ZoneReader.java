package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.internal.shared.net.DnsName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/**
 * Reads records, whole pages at a time: one call for each of 500 names would take minutes at the
 * rate an account is allowed.
 */
final class ZoneReader {
  private static final Comparator<String> ORDER = Comparator.comparing(DnsNames::sortKey);

  private final Route53Client route53;
  private final String zoneId;

  ZoneReader(Route53Client route53, String zoneId) {
    this.route53 = route53;
    this.zoneId = zoneId;
  }

  interface Caller {
    <T> T call(String what, Function<AwsRequestOverrideConfiguration, T> attempt);
  }

  /** Every record set of the zone, by whole name. */
  Map<String, List<RecordSeen>> readAll(String zoneName, Caller caller) {
    return read(zoneName, next -> next, caller);
  }

  /** Every record set of these whole names, and those that share a page with them. */
  Map<String, List<RecordSeen>> read(Collection<String> names, Caller caller) {
    TreeSet<String> sorted = new TreeSet<>(ORDER);
    sorted.addAll(names);
    return sorted.isEmpty() ? Map.of() : read(sorted.first(), sorted::ceiling, caller);
  }

  /**
   * Reads from one name on.
   *
   * @param wantedFrom gives the first wanted name at or behind one; null if there is none
   */
  private Map<String, List<RecordSeen>> read(
      String first, Function<String, @Nullable String> wantedFrom, Caller caller) {
    Map<String, List<RecordSeen>> found = new LinkedHashMap<>();
    ListResourceRecordSetsResponse page = page(caller, first, null, null);
    while (true) {
      page.resourceRecordSets().forEach(set -> keep(set, found));
      if (!Boolean.TRUE.equals(page.isTruncated())) {
        return found;
      }
      String next = DnsName.normalized(page.nextRecordName());
      String wanted = wantedFrom.apply(next);
      if (wanted == null) {
        found.remove(next); // The page may have only some of its sets.
        return found;
      }
      if (wanted.equals(next)) {
        page = page(caller, next, page.nextRecordTypeAsString(), page.nextRecordIdentifier());
      } else {
        found.remove(next);
        page = page(caller, wanted, null, null);
      }
    }
  }

  private static void keep(ResourceRecordSet set, Map<String, List<RecordSeen>> found) {
    RecordSeen seen = new RecordSeen(set);
    found.computeIfAbsent(seen.id().name(), name -> new ArrayList<>()).add(seen);
  }

  private ListResourceRecordSetsResponse page(
      Caller caller, String name, @Nullable String type, @Nullable String identifier) {
    return caller.call(
        "reading the records from " + name,
        limit ->
            route53.listResourceRecordSets(r ->
                r.hostedZoneId(zoneId)
                    .startRecordName(name + ".")
                    .startRecordType(type)
                    .startRecordIdentifier(identifier)
                    .overrideConfiguration(limit)));
  }
}
