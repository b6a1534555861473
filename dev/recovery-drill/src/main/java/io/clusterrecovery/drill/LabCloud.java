package io.clusterrecovery.drill;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.RRType;
import software.amazon.awssdk.services.route53.model.ResourceRecord;

/** Clients of the simulated AWS. */
public record LabCloud(
    SdkHttpClient http, Route53Client route53, ElasticLoadBalancingV2Client balancing)
    implements AutoCloseable {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

  public static LabCloud of(URI endpoint) {
    SdkHttpClient http = UrlConnectionHttpClient.create();
    AwsCredentialsProvider credentials =
        StaticCredentialsProvider.create(AwsBasicCredentials.create("lab", "lab"));
    ClientOverrideConfiguration limits =
        ClientOverrideConfiguration.builder().apiCallAttemptTimeout(CALL_LIMIT).build();
    return new LabCloud(
        http,
        Route53Client.builder()
            .httpClient(http)
            .endpointOverride(endpoint)
            .credentialsProvider(credentials)
            .region(Region.US_EAST_1)
            .overrideConfiguration(limits)
            .build(),
        ElasticLoadBalancingV2Client.builder()
            .httpClient(http)
            .endpointOverride(endpoint)
            .credentialsProvider(credentials)
            .region(Region.US_EAST_1)
            .overrideConfiguration(limits)
            .build());
  }

  /** Gives the address records of etcd's members this TTL. */
  public void setTtl(String zoneId, Duration ttl) {
    List<Change> changes =
        route53
            .listResourceRecordSets(list -> list.hostedZoneId(zoneId))
            .resourceRecordSets()
            .stream()
            .filter(set -> set.type() == RRType.A && set.name().startsWith("etcd-"))
            .map(set -> set.toBuilder().ttl(ttl.toSeconds()).build())
            .map(set -> Change.builder().action(ChangeAction.UPSERT).resourceRecordSet(set).build())
            .toList();
    route53.changeResourceRecordSets(
        call -> call.hostedZoneId(zoneId).changeBatch(batch -> batch.changes(changes)));
  }

  /** Gives an A record another address. */
  public void point(String zoneId, String name, String address) {
    Change change =
        Change.builder()
            .action(ChangeAction.UPSERT)
            .resourceRecordSet(set ->
                set.name(name)
                    .type(RRType.A)
                    .ttl(0L)
                    .resourceRecords(ResourceRecord.builder().value(address).build()))
            .build();
    route53.changeResourceRecordSets(
        call -> call.hostedZoneId(zoneId).changeBatch(batch -> batch.changes(change)));
  }

  @Override
  public void close() {
    route53.close();
    balancing.close();
    http.close();
  }
}
