package io.clusterrecovery.site;

import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.Ec2Witness;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.aws.LoadBalancerWitness;
import io.clusterrecovery.internal.shared.AwsNames;
import java.util.Optional;
import java.util.function.Supplier;

/** The section {@code aws} of a site file, as DNS, load balancer and witnesses of a recovery. */
final class SiteCloud implements AutoCloseable {
  private final SiteDocument site;
  private final SiteSection settings;
  private final CallerSettings caller;
  private final AwsClients aws;

  SiteCloud(SiteDocument site, CallerSettings caller) {
    this.site = site;
    this.settings = site.top().section("aws");
    this.caller = caller;
    AwsClients.Builder clients = AwsClients.fromEnvironment();
    settings.optional("profile").ifPresent(clients::profile);
    settings.optional("region").ifPresent(clients::region);
    settings.url("endpoint").ifPresent(clients::endpoint);
    this.aws = clients.build();
  }

  /** See {@link ClusterConnections#addCloud}. */
  void addTo(RecoverySiteBuilder recovery, Supplier<String[]> names, boolean balancing) {
    dns().ifPresent(dns -> recovery.dns(dns.asPort(), names.get()));
    if (balancing) {
      balancer()
          .ifPresent(balancer -> recovery.balancer(balancer.asPort()).witness(balancerWitness()));
    }
    if (settings.flag("ec2Witness").orElse(false)) {
      if (!hasEc2()) {
        throw settings.wrong("ec2Witness", "this needs the library software.amazon.awssdk:ec2");
      }
      recovery.witness(ec2());
    }
  }

  /** {@return a builder for the site's zone, if it has one} */
  Optional<DnsUpdaterBuilder> dns() {
    return settings.optional("zone").map(this::dns);
  }

  private DnsUpdaterBuilder dns(String zone) {
    SiteValue.ZONE.check(settings, "zone");
    DnsUpdaterBuilder dns = DnsUpdater.on(aws.route53());
    settings.pass("zone", AwsNames.isZoneId(zone) ? dns::zone : dns::zoneNamed);
    if (settings.flag("publicZone").orElse(false)) {
      dns.acceptPublicZone();
    }
    caller.dns().accept(dns);
    return caller.limits().set(WaitLimit.DNS, dns, DnsUpdaterBuilder::syncLimit);
  }

  /** {@return a builder for the site's target groups, if it has any} */
  Optional<LoadBalancerUpdaterBuilder> balancer() {
    if (settings.texts("targetGroups").isEmpty()) {
      return Optional.empty();
    }
    LoadBalancerUpdaterBuilder balancer =
        caller
            .limits()
            .set(
                WaitLimit.TARGETS,
                LoadBalancerUpdater.on(aws.loadBalancing()),
                LoadBalancerUpdaterBuilder::healthyLimit);
    if (hasEc2()) {
      balancer.instancesFrom(ec2());
    }
    settings.texts("targetGroups").forEach(balancer::targetGroup);
    settings.optional("targetZone").ifPresent(balancer::availabilityZone);
    settings
        .optional("targetPort")
        .ifPresent(given -> balancer.port(settings.port("targetPort", 0)));
    return Optional.of(balancer);
  }

  private LoadBalancerWitness balancerWitness() {
    LoadBalancerWitness witness = LoadBalancerWitness.of(aws.loadBalancing());
    if (hasEc2()) {
      witness = witness.instancesFrom(ec2());
    }
    for (String arn : settings.texts("targetGroups")) {
      witness = witness.targetGroup(arn);
    }
    return witness;
  }

  /** EC2's client is large and optional. */
  private boolean hasEc2() {
    return getClass().getResource("/software/amazon/awssdk/services/ec2/Ec2Client.class") != null;
  }

  private Ec2Witness ec2() {
    Ec2Witness ec2 = Ec2Witness.from(aws);
    SiteSection masters = site.top().section("masters");
    for (String name : masters.keys()) {
      Optional<String> id =
          masters.isSection(name) ? masters.section(name).optional("instance") : Optional.empty();
      ec2 = id.isPresent() ? ec2.instance(name, id.get()) : ec2;
    }
    return ec2;
  }

  @Override
  public void close() {
    aws.close();
  }
}
