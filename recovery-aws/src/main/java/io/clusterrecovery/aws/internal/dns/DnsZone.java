package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import software.amazon.awssdk.services.route53.Route53Client;

/** Looks at a zone; never judges. */
public final class DnsZone {

  private final Route53Client route53;
  private final RunContext run;
  private final AwsCalls calls;

  DnsZone(Route53Client route53, RunContext run, AwsCalls calls) {
    this.route53 = route53;
    this.run = run;
    this.calls = calls;
  }

  /** The whole zone and its context: a lost address, or an owner's mark, can stand anywhere. */
  public ZoneSeen look(DnsSettings settings) {
    return whole(new ZoneFinder(route53, run, calls).find(settings.zone()));
  }

  /** The zone of that id, and what it holds of those whole names. */
  public ZoneSeen look(String id, Collection<String> names) {
    return again(new ZoneFinder(route53, run, calls).find(new ZoneChoice.ById(id)), names);
  }

  private ZoneSeen whole(ZoneSeen found) {
    ZoneSeen zone =
        with(found, new ZoneReader(route53, found.id()).readAll(found.name(), calls::repeatable));
    ZoneContext context = new ZoneContextReader(route53, calls).read(zone);
    return new ZoneSeen(zone.id(), zone.name(), zone.isPrivate(), zone.records(), context);
  }

  /** The same zone, with the records of those whole names read again. */
  ZoneSeen again(ZoneSeen zone, Collection<String> names) {
    Map<String, List<RecordSeen>> records = new LinkedHashMap<>(zone.records());
    records.keySet().removeAll(Set.copyOf(names));
    records.putAll(new ZoneReader(route53, zone.id()).read(names, calls::repeatable));
    return with(zone, records);
  }

  private static ZoneSeen with(ZoneSeen zone, Map<String, List<RecordSeen>> records) {
    return new ZoneSeen(zone.id(), zone.name(), zone.isPrivate(), records, zone.context());
  }
}
