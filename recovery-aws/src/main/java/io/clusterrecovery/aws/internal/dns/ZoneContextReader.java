package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.aws.internal.calls.OptionalReads;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.HealthCheck;
import software.amazon.awssdk.services.route53.model.HealthCheckConfig;
import software.amazon.awssdk.services.route53.model.ListHealthChecksResponse;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByVpcResponse;
import software.amazon.awssdk.services.route53.model.VPC;

/** Reads a {@link ZoneContext}; never judges. Used once. */
final class ZoneContextReader {
  /** A zone can have 300 VPCs, and an account may make five calls a second. */
  private static final int MOST_VPCS = 10;

  private static final String INNER = "whether another private zone answers for these names";

  private final Route53Client route53;
  private final OptionalReads reads;

  ZoneContextReader(Route53Client route53, AwsCalls calls) {
    this.route53 = route53;
    this.reads = new OptionalReads(calls);
  }

  ZoneContext read(ZoneSeen zone) {
    List<VPC> vpcs = zone.isPrivate() ? vpcs(zone) : List.of();
    List<ZoneContext.InnerZone> inner = new ArrayList<>();
    vpcs.stream().limit(MOST_VPCS).forEach(vpc -> addInner(zone, vpc, inner));
    boolean checked = zone.all().anyMatch(record -> record.set().healthCheckId() != null);
    Map<String, ZoneContext.Check> checks = checked ? checks() : Map.of();
    List<String> warnings = new ArrayList<>(reads.warnings());
    if (vpcs.size() > MOST_VPCS) {
      warnings.add(
          "The SDK checks %s only in %s of the zone's %s VPCs."
              .formatted(INNER, MOST_VPCS, vpcs.size()));
    }
    return new ZoneContext(inner, checks, warnings);
  }

  private List<VPC> vpcs(ZoneSeen zone) {
    return reads
        .read(
            INNER,
            "route53:GetHostedZone",
            limit -> route53.getHostedZone(r -> r.id(zone.id()).overrideConfiguration(limit)))
        .map(found -> found.vpCs().stream().sorted(Comparator.comparing(VPC::vpcId)).toList())
        .orElse(List.of());
  }

  private void addInner(ZoneSeen zone, VPC vpc, List<ZoneContext.InnerZone> inner) {
    Optional<ListHostedZonesByVpcResponse> page = zonesOf(vpc, null);
    while (page.isPresent()) {
      for (var other : page.get().hostedZoneSummaries()) {
        String name = DnsName.normalized(other.name());
        if (name.endsWith("." + zone.name())) {
          inner.add(
              new ZoneContext.InnerZone(DnsNames.zoneId(other.hostedZoneId()), name, vpc.vpcId()));
        }
      }
      page = next(page.get().nextToken()).flatMap(token -> zonesOf(vpc, token));
    }
  }

  private Optional<ListHostedZonesByVpcResponse> zonesOf(VPC vpc, @Nullable String token) {
    return reads.read(
        INNER,
        "route53:ListHostedZonesByVPC with ec2:DescribeVpcs",
        limit ->
            route53.listHostedZonesByVPC(r ->
                r.vpcId(vpc.vpcId())
                    .vpcRegion(vpc.vpcRegionAsString())
                    .nextToken(token)
                    .overrideConfiguration(limit)));
  }

  private Map<String, ZoneContext.Check> checks() {
    Map<String, ZoneContext.Check> checks = new HashMap<>();
    Optional<ListHealthChecksResponse> page = checksFrom(null);
    while (page.isPresent()) {
      page.get().healthChecks().forEach(check -> checks.put(check.id(), check(check)));
      page = next(page.get().nextMarker()).flatMap(this::checksFrom);
    }
    return checks;
  }

  private Optional<ListHealthChecksResponse> checksFrom(@Nullable String marker) {
    return reads.read(
        "which hosts the zone's health checks ask",
        "route53:ListHealthChecks",
        limit -> route53.listHealthChecks(r -> r.marker(marker).overrideConfiguration(limit)));
  }

  private static Optional<String> next(@Nullable String token) {
    return Optional.ofNullable(token).filter(text -> !text.isEmpty());
  }

  // With an address, the name is only the Host header (API reference, HealthCheckConfig).
  private static ZoneContext.Check check(HealthCheck check) {
    HealthCheckConfig config = check.healthCheckConfig();
    String host =
        next(config.ipAddress())
            .map(MasterIdentity::normalize)
            .or(() -> next(config.fullyQualifiedDomainName()).map(DnsName::normalized))
            .orElse("");
    return new ZoneContext.Check(check.id(), host, config.childHealthChecks());
  }
}
