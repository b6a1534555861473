package io.clusterrecovery.aws.internal.dns;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds all that keeps a zone from its goal, as tasks for people: a pure function of the zone as it
 * is after an update. The plan asks it of the expected zone, and the verification of the real one.
 */
final class ZoneSearch {
  /**
   * EC2 makes these names of an instance's private or public address (Amazon VPC User Guide, "DNS
   * hostnames").
   */
  private static final Pattern EC2_NAME =
      Pattern.compile(
          "(?:ip|ec2)-(\\d+(?:-\\d+){3})\\.(?:ec2|compute-1|[a-z0-9-]+\\.compute)\\.(?:internal|amazonaws\\.com)");

  private final ZoneSeen zone;
  private final List<RecordSeen> wanted;
  private final Set<String> lost;
  private final List<RecordId> changed;

  /**
   * @param edits the edits of this run; the addresses that they took out count as lost
   */
  ZoneSearch(DnsSettings settings, ZoneSeen zone, DnsDecision decision, List<DnsEdit> edits) {
    this.zone = zone;
    this.wanted = decision.held().stream().flatMap(held -> held.record().stream()).toList();
    this.changed = edits.stream().map(DnsEdit::id).toList();
    Set<String> dropped = new HashSet<>();
    edits.forEach(edit -> edit.before().ifPresent(old -> dropped.addAll(old.addresses())));
    wanted.forEach(record -> record.addresses().forEach(dropped::remove));
    this.lost = settings.leaving().all();
    lost.addAll(dropped);
  }

  List<String> tasks() {
    return Stream.of(
            zone.all().flatMap(this::address),
            zone.all().filter(record -> record.type().equals("CNAME")).flatMap(this::canonicalName),
            zone.all().filter(record -> record.type().equals("SRV")).flatMap(this::service),
            zone.all().filter(ZoneSearch::listsEtcdPeers).flatMap(this::listedTwice),
            zone.all().flatMap(this::healthCheck),
            shadowed())
        .flatMap(tasks -> tasks)
        .distinct()
        .toList();
  }

  private Stream<String> address(RecordSeen record) {
    List<String> left = record.addresses().stream().filter(lost::contains).toList();
    if (left.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
        "Correct or delete the record %s: it still has the old address %s.%s"
            .formatted(record.id(), String.join(", ", left), ownerOf(record)));
  }

  private Stream<String> canonicalName(RecordSeen record) {
    return record.otherName().filter(this::leadsToLost).stream()
        .map(target ->
            "Correct or delete the record %s: its target %s still leads to a lost host.%s"
                .formatted(record.id(), target, ownerOf(record)));
  }

  private String ownerOf(RecordSeen record) {
    return new RecordOwners(zone)
        .of(record.id())
        .map(mark -> " Another program manages this record: " + mark + ".")
        .orElse("");
  }

  private Stream<String> service(RecordSeen record) {
    return record.values().stream()
        .map(DnsNames::serviceTarget)
        .filter(this::leadsToLost)
        .map(host ->
            "Take %s out of the service record %s, or correct its address: it leads to a lost host."
                .formatted(host, record.id().name()));
  }

  private static boolean listsEtcdPeers(RecordSeen record) {
    return record.type().equals("SRV") && record.id().name().startsWith("_etcd-server");
  }

  /** Two members' names at one address leave one member without a host. */
  private Stream<String> listedTwice(RecordSeen service) {
    List<String> hosts = service.values().stream().map(DnsNames::serviceTarget).distinct().toList();
    return wanted.stream()
        .flatMap(record -> record.addresses().stream())
        .flatMap(address ->
            Stream.of(hosts.stream().filter(h -> zone.addressesOf(h).contains(address)).toList())
                .filter(same -> same.size() > 1)
                .map(same ->
                    "Give each member its own address: the service record %s lists %s, which all lead to %s."
                        .formatted(service.id().name(), String.join(", ", same), address)));
  }

  private boolean leadsToLost(String host) {
    Stream<String> outside =
        zone.namesFrom(host).stream().filter(name -> zone.named(name).isEmpty());
    return Stream.concat(zone.addressesOf(host).stream(), outside.map(ZoneSearch::addressIn))
        .anyMatch(lost::contains);
  }

  /** {@return the address in an EC2 name; any other host as it is} */
  private static String addressIn(String host) {
    Matcher name = EC2_NAME.matcher(host);
    return name.matches() ? name.group(1).replace('-', '.') : host;
  }

  /** A check has its own address, which no change of the record moves. */
  private Stream<String> healthCheck(RecordSeen record) {
    String id = record.set().healthCheckId();
    if (id == null) {
      return Stream.empty();
    }
    if (!zone.context().checks().containsKey(id)) {
      return changed.contains(record.id())
          ? Stream.of(
              "Check that the health check %s of the record %s asks the new host. The SDK could not read it."
                  .formatted(id, record.id()))
          : Stream.empty();
    }
    return withChildren(id).stream()
        .filter(check -> leadsToLost(check.host()))
        .map(check ->
            "Point the health check %s to the new host, with 'aws route53 update-health-check'. It still asks %s, so Route 53 may withhold the record %s."
                .formatted(check.id(), check.host(), record.id()));
  }

  /** A calculated check cannot consist of other calculated ones. */
  private List<ZoneContext.Check> withChildren(String id) {
    Map<String, ZoneContext.Check> checks = zone.context().checks();
    return Stream.ofNullable(checks.get(id))
        .flatMap(check -> Stream.concat(Stream.of(id), check.children().stream()))
        .flatMap(each -> Stream.ofNullable(checks.get(each)))
        .toList();
  }

  /** Route 53 Developer Guide, "Private hosted zones that have overlapping namespaces". */
  private Stream<String> shadowed() {
    return wanted.stream()
        .map(record -> record.id().name())
        .flatMap(name ->
            zone.context().inner().stream()
                .filter(inner -> ("." + name).endsWith("." + inner.name()))
                .map(inner ->
                    "Update %s in %s. That zone answers for the name there, and zone %s does not."
                        .formatted(name, inner, zone.id())));
  }
}
