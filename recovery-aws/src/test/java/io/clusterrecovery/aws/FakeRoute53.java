package io.clusterrecovery.aws;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
import software.amazon.awssdk.services.route53.model.HealthCheck;
import software.amazon.awssdk.services.route53.model.HostedZoneSummary;
import software.amazon.awssdk.services.route53.model.ListHealthChecksRequest;
import software.amazon.awssdk.services.route53.model.ListHealthChecksResponse;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByVpcRequest;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByVpcResponse;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsRequest;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;
import software.amazon.awssdk.services.route53.model.VPC;

/** One private zone in memory, for more generated zones than a simulator has time for. */
final class FakeRoute53 implements Route53Client {
  static final String ZONE = "lab.test";

  final List<ResourceRecordSet> records = new ArrayList<>();

  /** The address that each health check asks, by id. */
  final Map<String, String> checks = new TreeMap<>();

  /** The names of other zones of the same VPC. */
  final List<String> otherZones = new ArrayList<>();

  @Override
  public GetHostedZoneResponse getHostedZone(GetHostedZoneRequest request) {
    return GetHostedZoneResponse.builder()
        .hostedZone(z -> z.id("Z1").name(ZONE + ".").config(c -> c.privateZone(true)))
        .vpCs(VPC.builder().vpcId("vpc-1").vpcRegion("us-east-1").build())
        .build();
  }

  @Override
  public ListResourceRecordSetsResponse listResourceRecordSets(
      ListResourceRecordSetsRequest request) {
    return ListResourceRecordSetsResponse.builder().resourceRecordSets(records).build();
  }

  @Override
  public ListHostedZonesByVpcResponse listHostedZonesByVPC(ListHostedZonesByVpcRequest request) {
    return ListHostedZonesByVpcResponse.builder()
        .hostedZoneSummaries(
            otherZones.stream()
                .map(
                    name -> HostedZoneSummary.builder().hostedZoneId("Z2").name(name + ".").build())
                .toList())
        .build();
  }

  @Override
  public ListHealthChecksResponse listHealthChecks(ListHealthChecksRequest request) {
    List<HealthCheck> all = new ArrayList<>();
    checks.forEach((id, ip) ->
        all.add(HealthCheck.builder().id(id).healthCheckConfig(c -> c.ipAddress(ip)).build()));
    return ListHealthChecksResponse.builder().healthChecks(all).build();
  }

  @Override
  public ChangeResourceRecordSetsResponse changeResourceRecordSets(
      ChangeResourceRecordSetsRequest request) {
    for (Change change : request.changeBatch().changes()) {
      ResourceRecordSet set = change.resourceRecordSet();
      boolean valid =
          change.action() == ChangeAction.DELETE
              ? records.remove(set)
              : records.add(set)
                  && Set.copyOf(set.resourceRecords()).size() == set.resourceRecords().size();
      if (!valid) {
        throw new AssertionError("Route 53 would reject " + change);
      }
    }
    return ChangeResourceRecordSetsResponse.builder().changeInfo(c -> c.id("C1")).build();
  }

  @Override
  public GetChangeResponse getChange(GetChangeRequest request) {
    return GetChangeResponse.builder().changeInfo(c -> c.status(ChangeStatus.INSYNC)).build();
  }

  @Override
  public String serviceName() {
    return "route53";
  }

  @Override
  public void close() {}
}
