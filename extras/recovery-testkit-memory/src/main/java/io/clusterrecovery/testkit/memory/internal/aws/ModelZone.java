package io.clusterrecovery.testkit.memory.internal.aws;

import io.clusterrecovery.Clock;
import io.clusterrecovery.internal.shared.threads.DefaultClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.ChangeResourceRecordSetsRequest;
import software.amazon.awssdk.services.route53.model.ChangeResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.ChangeStatus;
import software.amazon.awssdk.services.route53.model.GetChangeRequest;
import software.amazon.awssdk.services.route53.model.GetChangeResponse;
import software.amazon.awssdk.services.route53.model.GetHostedZoneRequest;
import software.amazon.awssdk.services.route53.model.GetHostedZoneResponse;
import software.amazon.awssdk.services.route53.model.HostedZone;
import software.amazon.awssdk.services.route53.model.HostedZoneSummary;
import software.amazon.awssdk.services.route53.model.InvalidChangeBatchException;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByNameRequest;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByNameResponse;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByVpcRequest;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByVpcResponse;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsRequest;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.NoSuchHostedZoneException;
import software.amazon.awssdk.services.route53.model.RRType;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;
import software.amazon.awssdk.services.route53.model.VPC;

/**
 * One private zone of Route 53, with the calls that the DNS update makes. It follows the API
 * reference of {@code ChangeResourceRecordSets}: a batch applies completely or not at all, a DELETE
 * must match the whole record, a CREATE fails if the record exists, and a change is PENDING at
 * first. Thread-safe.
 */
public final class ModelZone implements Route53Client {
  public static final String ID = "Z0MEMORY";
  public static final String NAME = "cluster.test";

  private static final String SUFFIX = "." + NAME + ".";
  private static final long TTL = 10;
  private static final Duration PENDING = Duration.ofSeconds(5);
  private static final HostedZone ZONE =
      HostedZone.builder()
          .id("/hostedzone/" + ID)
          .name(NAME + ".")
          .config(c -> c.privateZone(true))
          .build();

  private final Clock clock;

  /** When each change was made; its id is its index. */
  private final List<Duration> changes = new ArrayList<>();

  private Map<String, ResourceRecordSet> records = new TreeMap<>();

  public ModelZone(Clock clock) {
    this.clock = clock;
  }

  public synchronized void point(String record, String address) {
    ResourceRecordSet set =
        ResourceRecordSet.builder()
            .name(record + SUFFIX)
            .type(RRType.A)
            .ttl(TTL)
            .resourceRecords(ResourceRecord.builder().value(address).build())
            .build();
    records.put(key(set), set);
  }

  /** {@return the first address of each A record, by its name in the zone} */
  public synchronized Map<String, String> addresses() {
    Map<String, String> addresses = new TreeMap<>();
    records.values().stream()
        .filter(set -> set.type() == RRType.A && !set.resourceRecords().isEmpty())
        .forEach(set ->
            addresses.put(set.name().replace(SUFFIX, ""), set.resourceRecords().get(0).value()));
    return Collections.unmodifiableMap(addresses);
  }

  public Optional<String> resolve(String host) {
    return Optional.of(whole(host))
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> addresses().get(name.replace(SUFFIX, "")));
  }

  @Override
  public GetHostedZoneResponse getHostedZone(GetHostedZoneRequest request) {
    requireZone(request.id());
    return GetHostedZoneResponse.builder()
        .hostedZone(ZONE)
        .vpCs(VPC.builder().vpcId("vpc-0memory").vpcRegion("us-east-1").build())
        .build();
  }

  @Override
  public ListHostedZonesByNameResponse listHostedZonesByName(ListHostedZonesByNameRequest request) {
    DefaultClock.follow(clock, clock.elapsed());
    return ListHostedZonesByNameResponse.builder().hostedZones(ZONE).isTruncated(false).build();
  }

  @Override
  public ListHostedZonesByVpcResponse listHostedZonesByVPC(ListHostedZonesByVpcRequest request) {
    return ListHostedZonesByVpcResponse.builder()
        .hostedZoneSummaries(HostedZoneSummary.builder().hostedZoneId(ID).name(ZONE.name()).build())
        .build();
  }

  /** All records are on one page, wherever the request starts. */
  @Override
  public synchronized ListResourceRecordSetsResponse listResourceRecordSets(
      ListResourceRecordSetsRequest request) {
    requireZone(request.hostedZoneId());
    return ListResourceRecordSetsResponse.builder()
        .resourceRecordSets(records.values())
        .isTruncated(false)
        .build();
  }

  @Override
  public synchronized ChangeResourceRecordSetsResponse changeResourceRecordSets(
      ChangeResourceRecordSetsRequest request) {
    requireZone(request.hostedZoneId());
    Map<String, ResourceRecordSet> next = new TreeMap<>(records);
    request.changeBatch().changes().forEach(change -> apply(change, next));
    records = next;
    String id = "/change/C" + changes.size();
    changes.add(clock.elapsed());
    return ChangeResourceRecordSetsResponse.builder()
        .changeInfo(change -> change.id(id).status(ChangeStatus.PENDING))
        .build();
  }

  private static void apply(Change change, Map<String, ResourceRecordSet> records) {
    ResourceRecordSet sent = change.resourceRecordSet();
    ResourceRecordSet set = sent.toBuilder().name(whole(sent.name())).build();
    if (!("." + set.name()).endsWith(SUFFIX)) {
      throw invalid(
          "RRSet with DNS name %s is not permitted in zone %s".formatted(set.name(), ZONE.name()));
    }
    if (change.action() == ChangeAction.DELETE) {
      if (!records.remove(key(set), set)) {
        throw invalid(
            "Tried to delete resource record set %s but the values provided do not match the current values"
                .formatted(set.name()));
      }
    } else if (records.put(key(set), set) != null && change.action() == ChangeAction.CREATE) {
      throw invalid(
          "Tried to create resource record set %s but it already exists".formatted(set.name()));
    }
  }

  @Override
  public synchronized GetChangeResponse getChange(GetChangeRequest request) {
    Duration made = changes.get(Integer.parseInt(request.id().replaceAll("\\D", "")));
    boolean pending = clock.elapsed().minus(made).compareTo(PENDING) < 0;
    return GetChangeResponse.builder()
        .changeInfo(change ->
            change.id(request.id()).status(pending ? ChangeStatus.PENDING : ChangeStatus.INSYNC))
        .build();
  }

  private static String whole(String name) {
    return (name.endsWith(".") ? name : name + ".").toLowerCase(Locale.ROOT);
  }

  private static String key(ResourceRecordSet set) {
    return set.name() + " " + set.typeAsString() + " " + set.setIdentifier();
  }

  private void requireZone(String id) {
    DefaultClock.follow(clock, clock.elapsed());
    if (!id.equals(ID) && !id.equals(ZONE.id())) {
      throw NoSuchHostedZoneException.builder()
          .statusCode(404)
          .awsErrorDetails(error("NoSuchHostedZone", "No hosted zone found with ID: " + id))
          .build();
    }
  }

  private static RuntimeException invalid(String message) {
    return InvalidChangeBatchException.builder()
        .statusCode(400)
        .awsErrorDetails(error("InvalidChangeBatch", message))
        .build();
  }

  private static AwsErrorDetails error(String code, String message) {
    return AwsErrorDetails.builder().errorCode(code).errorMessage(message).build();
  }

  @Override
  public String serviceName() {
    return SERVICE_NAME;
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return "Route 53 in memory, with the zone " + NAME;
  }
}
