package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.route53.Route53Client;

/** Looks at a zone; never judges. */
public final class DnsZone {
  /** Sorted behind every label that a name can have. */
  private static final String LAST = "~.";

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
    return with(new ZoneFinder(route53, run, calls).find(new ZoneChoice.ById(id)), names);
  }

  private ZoneSeen whole(ZoneSeen found) {
    ZoneSeen zone = again(found);
    ZoneContext context = new ZoneContextReader(route53, calls).read(zone);
    return new ZoneSeen(zone.id(), zone.name(), zone.isPrivate(), zone.records(), context);
  }

  /** The same zone, with all records read again. */
  ZoneSeen again(ZoneSeen zone) {
    return with(zone, List.of(zone.name(), LAST + zone.name()));
  }

  private ZoneSeen with(ZoneSeen zone, Collection<String> names) {
    Map<String, List<RecordSeen>> records =
        names.isEmpty()
            ? Map.of()
            : new ZoneReader(route53, zone.id()).read(names, calls::repeatable);
    return new ZoneSeen(zone.id(), zone.name(), zone.isPrivate(), records, zone.context());
  }
}
