package io.clusterrecovery.site.internal.operations;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.Change;
import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.internal.shared.master.AddressChanges;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.SiteCloud;
import io.clusterrecovery.site.internal.recovery.NamedStep;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Gives each new master the DNS records of a lost one. */
public record FilledDns(Succession succession) {
  private static final String OPERATION = "update DNS";

  /** {@return a builder for the site's zone in Route 53} */
  public DnsUpdaterBuilder builder() {
    SiteCloud cloud =
        cluster()
            .connections()
            .cloud()
            .filter(aws -> aws.dns().isPresent())
            .orElseThrow(this::missing);

    return succession
        .filling(
            () -> base(cloud, List.of()),
            masters -> whole(base(cloud, masters), masters),
            this::preview)
        .attachTo(DnsUpdater.on(cloud.route53()));
  }

  /** A new master can have a lost one's address, whose records are then right. */
  private DnsUpdaterBuilder base(SiteCloud cloud, List<Master> fresh) {
    List<ClusterHost> gone =
        succession.lost().stream()
            .filter(host ->
                fresh.stream()
                    .noneMatch(master -> MasterIdentity.isSameHost(master, host.master())))
            .toList();
    return cloud
        .dns()
        .orElseThrow()
        .lost(addresses(gone))
        .surviving(addresses(succession.staying(cluster())));
  }

  private DnsUpdaterBuilder whole(DnsUpdaterBuilder dns, List<Master> masters) {
    requireFreePlaces();
    if (cluster().findsRecordsByAddress()) {
      changes(masters).replacements().forEach(dns::replace);
    } else {
      records(masters).forEach(record -> dns.record(record.name(), record.address()));
    }
    return dns;
  }

  /** {@return the step for any DNS service} */
  public RecoveryStep<Boolean> step() {
    DnsRecords own = cluster().connections().caller().own().dns().orElse(null);
    if (own == null) {
      return builder().build().map(_ -> true);
    }
    if (!succession.masters().any()) {
      throw new IllegalStateException(
          "no record is to be corrected: name the new masters with masters(…)");
    }
    return new NamedStep<>(
        OPERATION,
        run ->
            succession.prepare(
                run, OPERATION, masters -> on(own, masters).map(_ -> true), this::preview));
  }

  /** A master that stays holds a lost one's place only if it is still there. */
  private void requireFreePlaces() {
    if (succession.places().size() < succession.lost().size()) {
      succession.requireStayingAnswer(cluster());
    }
  }

  private RecoveryStep<?> on(DnsRecords service, List<Master> masters) {
    requireFreePlaces();
    AddressChanges changes = changes(masters);
    return cluster().findsRecordsByAddress()
        ? service.replacing(changes.replacements(), changes.gone())
        : changes.tell(service).pointing(records(masters), changes.gone());
  }

  private AddressChanges changes(List<Master> masters) {
    return new AddressChanges(
        Masters.of(succession.staying(cluster())), Masters.of(succession.places()), masters);
  }

  private List<AddressRecord> records(List<Master> masters) {
    List<String> names = cluster().recordsOf(succession.places());
    if (masters.size() > names.size()) {
      throw new IllegalArgumentException(
          "no lost master leaves a record for %s. Name the lost masters with lost(…), or give the records yourself"
              .formatted(masters.get(names.size()).name()));
    }
    return IntStream.range(0, masters.size())
        .mapToObj(i -> new AddressRecord(names.get(i), masters.get(i).address()))
        .toList();
  }

  /** The real planner reads the zone, with addresses for documentation (RFC 5737, RFC 3849). */
  private Plan preview(
      RunContext run,
      String operation,
      List<Master> there,
      Function<List<Master>, RecoveryStep<?>> step) {
    boolean ipv6 = cluster().etcdHosts().getFirst().master().address().contains(":");
    List<String> names = succession.masters().names();
    Map<String, String> words = new LinkedHashMap<>();
    List<Master> all = new ArrayList<>();
    for (String name : names) {
      Master standIn =
          new Master(name, (ipv6 ? "2001:db8:ffff::" : "203.0.113.") + (101 + all.size()));
      all.add(
          there.stream().filter(master -> master.name().equals(name)).findFirst().orElse(standIn));
      words.put(standIn.address(), Succession.addressOf(name));
    }
    return reworded(
        run.plan(step.apply(all)),
        text -> {
          String now = text;
          for (Map.Entry<String, String> one : words.entrySet()) {
            now = now.replace(one.getKey(), one.getValue());
          }
          return now;
        });
  }

  private static Plan reworded(Plan seen, UnaryOperator<String> words) {
    Plan.Builder plan = Plan.of(seen.operation(), seen.target());
    seen.changes()
        .forEach(one ->
            plan.change(
                Change.of(
                    one.id(),
                    words.apply(one.what()),
                    one.on(),
                    words.apply(one.from()),
                    words.apply(one.to()))));
    seen.refusals()
        .forEach(one -> plan.refuse(one.code(), words.apply(one.found()), words.apply(one.next())));
    seen.warnings().forEach(one -> plan.warn(words.apply(one)));
    seen.forced().forEach(plan::forced);
    seen.all(HazardEntry.class)
        .forEach(one ->
            plan.add(
                new HazardEntry(
                    one.kind(),
                    one.subject(),
                    words.apply(one.danger()),
                    one.setter(),
                    one.named(),
                    one.averted())));
    return plan.build();
  }

  private static String[] addresses(List<ClusterHost> hosts) {
    return hosts.stream()
        .map(host -> host.master().address())
        .filter(Master::isIpAddress)
        .toArray(String[]::new);
  }

  private IllegalStateException missing() {
    return new IllegalStateException(
        cluster().connections().hasDns()
            ? "this cluster's DNS is a service of your own: use correctingDns()"
            : "the site has no 'zone' in its section 'aws'. Add the key to the site file, or give the reader zone(…) or dnsRecords(…)");
  }

  private Cluster cluster() {
    return succession.cluster();
  }
}
