package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/**
 * One record set of a zone, with all that Route 53 keeps about it: only so can it be deleted as
 * exactly this one, and its TTL, routing policy and set identifier be kept.
 */
record RecordSeen(ResourceRecordSet set) {

  static RecordSeen plain(String name, String type, long ttl, List<String> values) {
    ResourceRecordSet.Builder set =
        ResourceRecordSet.builder().name(name + ".").type(type).ttl(ttl);
    return new RecordSeen(set.resourceRecords(records(values)).build());
  }

  RecordId id() {
    String identifier = set.setIdentifier() == null ? "" : set.setIdentifier();
    return new RecordId(DnsName.normalized(set.name()), type(), identifier);
  }

  String type() {
    return set.typeAsString();
  }

  long ttl() {
    return set.ttl() == null ? 0 : set.ttl();
  }

  List<String> values() {
    return set.resourceRecords().stream().map(ResourceRecord::value).toList();
  }

  /** Its values in the one spelling of addresses; none if it is not an address record. */
  List<String> addresses() {
    return Set.of("A", "AAAA").contains(type())
        ? values().stream().map(MasterIdentity::normalize).toList()
        : List.of();
  }

  /** The name that a CNAME or an alias stands for. */
  Optional<String> otherName() {
    return Optional.ofNullable(set.aliasTarget())
        .map(alias -> alias.dnsName())
        .or(() -> values().stream().filter(value -> type().equals("CNAME")).findFirst())
        .map(DnsName::normalized);
  }

  /** The same record with other values. */
  RecordSeen with(List<String> values) {
    return new RecordSeen(set.toBuilder().resourceRecords(records(values)).build());
  }

  boolean holds(List<String> wanted) {
    return normal(values()).equals(normal(wanted));
  }

  /** Whether it is the same record with the same content, in whatever order and spelling. */
  boolean same(RecordSeen other) {
    return bare().equals(other.bare()) && id().equals(other.id()) && holds(other.values());
  }

  /** Whether both records are absent, or the same. */
  static boolean same(Optional<RecordSeen> one, Optional<RecordSeen> other) {
    return one.isEmpty() ? other.isEmpty() : other.filter(one.get()::same).isPresent();
  }

  /** The kind of a record that is not plain, such as "alias"; empty for a plain one. */
  Optional<String> kind() {
    if (set.aliasTarget() != null) {
      return Optional.of("alias");
    }
    if (set.weight() != null) {
      return Optional.of("weighted");
    }
    if (Boolean.TRUE.equals(set.multiValueAnswer())) {
      return Optional.of("multi-value answer");
    }
    if (set.failover() != null) {
      return Optional.of("failover");
    }
    if (set.region() != null) {
      return Optional.of("latency");
    }
    if (set.trafficPolicyInstanceId() != null) {
      return Optional.of("traffic policy");
    }
    return Optional.ofNullable(set.setIdentifier()).map(identifier -> "routed");
  }

  /** As plans and errors show it. */
  String shown() {
    if (set.aliasTarget() != null) {
      return "alias of " + DnsName.normalized(set.aliasTarget().dnsName());
    }
    String routing = kind().map(k -> k + " '" + id().setIdentifier() + "' ").orElse("");
    return routing + String.join(", ", values()) + " (TTL " + ttl() + " s)";
  }

  private ResourceRecordSet bare() {
    return set.toBuilder().name(id().name()).resourceRecords(List.of()).build();
  }

  private static List<String> normal(List<String> values) {
    return values.stream().map(RecordSeen::normal).sorted().toList();
  }

  // The dot at the end of a name in a value is optional, and its case does not count; that the same
  // is done to texts does no harm, since none is ever wanted.
  private static String normal(String value) {
    return MasterIdentity.normalize(value.strip());
  }

  private static List<ResourceRecord> records(List<String> values) {
    return values.stream().map(v -> ResourceRecord.builder().value(v).build()).toList();
  }
}
