package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.Code;
import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.OwnInfrastructure;
import io.clusterrecovery.site.internal.cluster.SiteCloud;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the planners of DNS and load balancer for a check. Their plans only read. */
public record CloudForecast(Cluster cluster, CheckFindings findings) {
  /** Addresses for documentation (RFC 5737, RFC 3849) stand in for those of new masters. */
  private static final String NEW_IPV4 = "203.0.113.";

  private static final String NEW_IPV6 = "2001:db8:ffff::";

  public void check(RunContext run) {
    Set<Scenario> all = Scenario.of(cluster.etcdHosts(), Disaster.values());
    OwnInfrastructure own = cluster.connections().caller().own();
    own.dns().ifPresent(dns -> findings.ask(all, () -> planDns(dns, run)));
    own.balancer().ifPresent(pool -> findings.ask(all, () -> planTargets(pool, run)));
    if (own.dns().isPresent() || own.balancer().isPresent()) {
      findings.add(
          Answer.NOT_PROVEN,
          new Refusal(
              Code.CLOUD_ACCESS_DENIED,
              "The right to write in your own DNS service or load balancer.",
              "Try a change there with the same login."),
          Set.of());
    }
    cluster.connections().cloud().ifPresent(cloud -> check(cloud, all, run));
  }

  private void check(SiteCloud cloud, Set<Scenario> all, RunContext run) {
    List<String> writes = new ArrayList<>();
    findings
        .attempt(all, cloud::dns)
        .flatMap(dns -> dns)
        .ifPresent(dns -> {
          writes.addAll(List.of("route53:ChangeResourceRecordSets", "route53:GetChange"));
          findings.ask(all, () -> planDns(dns.asPort(), run));
        });
    findings
        .attempt(all, cloud::balancer)
        .flatMap(groups -> groups)
        .ifPresent(groups -> {
          writes.addAll(
              List.of(
                  "elasticloadbalancing:RegisterTargets",
                  "elasticloadbalancing:DeregisterTargets"));
          findings.ask(all, () -> planTargets(groups.asPort(), run));
        });
    if (!writes.isEmpty()) {
      findings.add(
          Answer.NOT_PROVEN,
          new Refusal(
              Code.CLOUD_ACCESS_DENIED,
              "The right to write in AWS.",
              "Run 'aws iam simulate-principal-policy --policy-source-arn ROLE --resource-arns ARN --action-names %s'."
                  .formatted(String.join(" ", writes))),
          Set.of());
    }
  }

  public List<Refusal> planDns(DnsRecords zone, RunContext run) {
    List<ClusterHost> masters = cluster.etcdHosts();
    List<String> old = masters.stream().map(host -> host.master().address()).distinct().toList();
    UnaryOperator<String> successor =
        address -> (address.contains(":") ? NEW_IPV6 : NEW_IPV4) + (old.indexOf(address) + 201);
    boolean named = !cluster.findsRecordsByAddress();
    Plan later =
        run.plan(
            named
                ? zone.pointing(records(successor), old)
                : zone.replacing(
                    old.stream().collect(Collectors.toMap(address -> address, successor)), old));
    if (!later.refusals().isEmpty()) {
      return later.refusals();
    }
    later.warnings().forEach(warning -> findings.warn("When DNS gets new addresses: " + warning));
    if (!named) {
      return later.changes().isEmpty() ? judgeUnusedZone(later) : List.of();
    }
    Plan today = run.plan(zone.pointing(records(address -> address)));
    return Stream.concat(
            today.refusals().stream(),
            today.changes().stream()
                .map(change ->
                    new Refusal(
                        Code.NAME_RESOLUTION,
                        "The record %s is %s, but by the site file it is %s."
                            .formatted(change.on(), change.from(), change.to()),
                        "Correct the master's 'dns' in the site file, or the record.")))
        .toList();
  }

  /** Members that know each other by address need no record. */
  private List<Refusal> judgeUnusedZone(Plan later) {
    String found =
        "The %s has no record with a master's address that the SDK may change."
            .formatted(later.target());
    if (!cluster.hasPeerNames()) {
      findings.warn(found);
      return List.of();
    }
    return List.of(
        new Refusal(
            Code.ZONE_UNKNOWN,
            found,
            "Give the zone with the members' names as 'zone' in the site file."));
  }

  private List<AddressRecord> records(UnaryOperator<String> address) {
    return cluster.etcdHosts().stream()
        .map(host ->
            new AddressRecord(
                cluster.recordsOf(List.of(host)).getFirst(),
                address.apply(host.master().address())))
        .toList();
  }

  public List<Refusal> planTargets(TargetPool pool, RunContext run) {
    List<String> servers =
        cluster.hosts().stream()
            .filter(host -> host.runs(ClusterHost.Role.API))
            .map(host -> host.master().address())
            .distinct()
            .toList();
    if (servers.isEmpty()) {
      return List.of();
    }
    Plan today = run.plan(pool.serving(servers, List.of()));
    today.warnings().forEach(findings::warn);
    today
        .changes()
        .forEach(change ->
            findings.warn(
                "The targets are not the site's masters. A recovery would %s (%s)."
                    .formatted(change.what(), change.on())));
    return today.refusals();
  }
}
