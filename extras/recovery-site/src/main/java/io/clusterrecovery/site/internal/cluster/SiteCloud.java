package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.Witness;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.Ec2Witness;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.aws.LoadBalancerWitness;
import io.clusterrecovery.aws.internal.shared.AwsProfile;
import io.clusterrecovery.internal.shared.net.AwsNames;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.RecoverySiteBuilder;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.WaitLimit;
import io.clusterrecovery.site.internal.sitefile.SiteDocument;
import io.clusterrecovery.site.internal.sitefile.SiteSyntax;
import io.clusterrecovery.site.internal.sitefile.SiteValue;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/** The section {@code aws} of a site file, as DNS, load balancer and witnesses of a recovery. */
public final class SiteCloud {
  private final SiteDocument site;
  private final SiteSection settings;
  private final CallerSettings caller;
  private final OwnInfrastructure own;
  private final OpenResources resources;

  /** A key of its own, because a caller may share other clients through the description. */
  private record Shared(AwsClients clients) implements AutoCloseable {
    @Override
    public void close() {
      clients.close();
    }
  }

  SiteCloud(SiteDocument site, CallerSettings caller, OpenResources resources) {
    this.resources = resources;
    this.site = site;
    this.settings = site.top().section("aws");
    this.caller = caller;
    this.own = caller.own();
  }

  /**
   * See {@link ClusterConnections#addCloud}. A part with unusable settings gets a stand-in, because
   * the caller may not need it.
   */
  void addTo(RecoverySiteBuilder recovery, Supplier<String[]> names, boolean balancing) {
    try {
      dns().ifPresent(dns -> recovery.dns(dns.asPort(), names.get()));
    } catch (InvalidSiteException e) {
      recovery.dns(new UnusableCloudSetting(e));
    }
    if (balancing) {
      findPool()
          .ifPresent(pool ->
              recovery
                  .balancer(pool)
                  .witness(orUnasked("Elastic Load Balancing", this::balancerWitness)));
    }
    if (SiteValue.flag(settings, "ec2Witness").orElseGet(this::mayAskEc2)) {
      recovery.witness(orUnasked("EC2", this::ec2Witness));
    }
  }

  /** A site with only a zone may have its hosts anywhere, so a region has to say where to ask. */
  private boolean mayAskEc2() {
    return findsInstances() && (settings.keys().contains("region") || hasGroups());
  }

  private boolean hasGroups() {
    return settings.keys().contains("targetGroups") || !own.targetGroups().isEmpty();
  }

  private Optional<TargetPool> findPool() {
    try {
      return balancer().map(LoadBalancerUpdaterBuilder::asPort);
    } catch (InvalidSiteException e) {
      return Optional.of(new UnusableCloudSetting(e));
    }
  }

  private static Witness orUnasked(String source, Supplier<Witness> witness) {
    try {
      return witness.get();
    } catch (InvalidSiteException e) {
      return host -> Testimony.unasked(source).because("could not be asked: " + FailureText.of(e));
    }
  }

  /**
   * Descriptions of one site share only the clients, because their masters' instances can differ.
   */
  AwsClients clients() {
    return own.aws()
        .orElseGet(() -> resources.share(Shared.class, () -> new Shared(openClients())).clients());
  }

  public ElasticLoadBalancingV2Client loadBalancing() {
    return own.loadBalancing().orElseGet(() -> clients().loadBalancing());
  }

  private AwsClients openClients() {
    SiteValue.REGION.check(settings, "region");
    SiteValue.HTTP_URL.check(settings, "endpoint");
    Optional<String> profile = settings.optional("profile");
    AwsClients.Builder clients = AwsClients.fromEnvironment();
    settings.url("endpoint").ifPresent(clients::endpoint);
    try {
      profile.ifPresent(clients::profile);
      return clients.region(chooseRegion(profile)).build();
    } catch (InvalidSiteException e) {
      throw e;
    } catch (RuntimeException e) {
      throw settings.wrong("profile", "AWS cannot be used from this machine: " + FailureText.of(e));
    }
  }

  /** Route 53 has no regions, so a site with only a zone needs none. */
  private String chooseRegion(Optional<String> profile) {
    boolean regional = hasGroups() || SiteValue.flag(settings, "ec2Witness").orElse(false);
    return settings
        .optional("region")
        .or(() -> AwsProfile.of(profile).findRegion().map(Region::id))
        .or(() -> regional ? Optional.empty() : Optional.of(Region.US_EAST_1.id()))
        .orElseThrow(() ->
            settings.wrong("region", "AWS needs a region. Give 'region' here, or set AWS_REGION"));
  }

  /** {@return a builder for the site's zone, if it has one} */
  public Optional<DnsUpdaterBuilder> dns() {
    return own.zone()
        .or(() -> settings.optional("zone"))
        .filter(_ -> own.dns().isEmpty())
        .map(this::dns);
  }

  private DnsUpdaterBuilder dns(String zone) {
    if (own.zone().isEmpty()) {
      SiteValue.ZONE.check(settings, "zone");
    }
    DnsUpdaterBuilder dns = DnsUpdater.on(route53());
    Consumer<String> setter = AwsNames.isZoneId(zone) ? dns::zone : dns::zoneNamed;
    if (own.zone().isPresent()) {
      setter.accept(zone);
    } else {
      SiteValue.pass(settings, "zone", setter);
      if (SiteValue.flag(settings, "publicZone").orElse(false)) {
        dns.acceptPublicZone();
      }
    }
    caller.dns().accept(dns);
    return caller.limits().set(WaitLimit.DNS, dns, DnsUpdaterBuilder::syncLimit);
  }

  public Route53Client route53() {
    return own.route53().orElseGet(() -> clients().route53());
  }

  /** {@return a builder for the site's target groups, if it has any} */
  public Optional<LoadBalancerUpdaterBuilder> balancer() {
    if (groups().isEmpty() || own.balancer().isPresent()) {
      return Optional.empty();
    }
    LoadBalancerUpdaterBuilder balancer =
        caller
            .limits()
            .set(
                WaitLimit.TARGETS,
                LoadBalancerUpdater.on(loadBalancing()),
                LoadBalancerUpdaterBuilder::healthyLimit);
    if (findsInstances()) {
      balancer.instancesFrom(ec2());
    }
    passGroups(balancer::targetGroup);
    settings.optional("targetZone").ifPresent(balancer::availabilityZone);
    settings
        .optional("targetPort")
        .ifPresent(given -> balancer.port(settings.port("targetPort", 0)));
    return Optional.of(balancer);
  }

  private List<String> groups() {
    return own.targetGroups().isEmpty() ? settings.texts("targetGroups") : own.targetGroups();
  }

  private void passGroups(Consumer<String> setter) {
    if (own.targetGroups().isEmpty()) {
      SiteSyntax.get().passEach(settings, "targetGroups", setter);
    } else {
      own.targetGroups().forEach(setter);
    }
  }

  /** Beside a caller's single clients, this machine's own login may be another account's. */
  private boolean findsInstances() {
    return hasEc2() && own.loadBalancing().isEmpty();
  }

  private LoadBalancerWitness balancerWitness() {
    passGroups(AwsNames::requireGroupArn);
    LoadBalancerWitness witness = LoadBalancerWitness.of(loadBalancing());
    if (findsInstances()) {
      witness = witness.instancesFrom(ec2());
    }
    for (String arn : new LinkedHashSet<>(groups())) {
      witness = witness.targetGroup(arn);
    }
    return witness;
  }

  private Witness ec2Witness() {
    if (!hasEc2()) {
      throw settings.wrong("ec2Witness", "this needs the library software.amazon.awssdk:ec2");
    }
    return ec2();
  }

  /** EC2's client is large and optional. */
  private boolean hasEc2() {
    return getClass().getResource("/software/amazon/awssdk/services/ec2/Ec2Client.class") != null;
  }

  private Ec2Witness ec2() {
    Ec2Witness ec2 = Ec2Witness.from(clients());
    SiteSection masters = site.top().section("masters");
    for (String name : masters.keys()) {
      Optional<String> id =
          masters.isSection(name) ? masters.section(name).optional("instance") : Optional.empty();
      if (id.isPresent()) {
        SiteValue.pass(masters.section(name), "instance", AwsNames::requireInstance);
        ec2 = ec2.instance(name, id.get());
      }
    }
    return ec2;
  }
}
