package io.clusterrecovery.aws;

import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/** Puts records into a zone, and reads them, beside the SDK. */
public record ZoneSetup(Route53Client route53, String id) {
  public static ResourceRecordSet.Builder set(String name, String type, String... values) {
    return ResourceRecordSet.builder()
        .name(name + ".")
        .type(type)
        .ttl(1L)
        .resourceRecords(
            Stream.of(values).map(v -> ResourceRecord.builder().value(v).build()).toList());
  }

  public void put(ResourceRecordSet.Builder set) {
    Change upsert = Change.builder().action("UPSERT").resourceRecordSet(set.build()).build();
    route53.changeResourceRecordSets(r -> r.hostedZoneId(id).changeBatch(b -> b.changes(upsert)));
  }

  /** {@return the id of the health check of a new weighted record} */
  String putChecked(String name, String identifier, String address) {
    String check =
        route53
            .createHealthCheck(r ->
                r.callerReference(name + identifier)
                    .healthCheckConfig(c -> c.type("TCP").ipAddress(address).port(6443)))
            .healthCheck()
            .id();
    put(set(name, "A", address).setIdentifier(identifier).weight(1L).healthCheckId(check));
    return check;
  }

  public List<ResourceRecordSet> records() {
    return route53.listResourceRecordSets(r -> r.hostedZoneId(id)).resourceRecordSets();
  }

  public List<String> values(String name, String type) {
    return records().stream()
        .filter(set -> set.name().equals(name + ".") && set.typeAsString().equals(type))
        .flatMap(set -> set.resourceRecords().stream())
        .map(ResourceRecord::value)
        .toList();
  }
}
