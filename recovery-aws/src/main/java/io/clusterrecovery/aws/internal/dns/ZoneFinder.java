package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Code;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.internal.shared.net.DnsName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.GetHostedZoneResponse;
import software.amazon.awssdk.services.route53.model.HostedZone;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByNameResponse;
import software.amazon.awssdk.services.route53.model.NoSuchHostedZoneException;

/** Finds the one zone that fits; refuses when there is none, or more than one. */
final class ZoneFinder {
  private final Route53Client route53;
  private final RunContext run;
  private final AwsCalls calls;

  ZoneFinder(Route53Client route53, RunContext run, AwsCalls calls) {
    this.route53 = route53;
    this.run = run;
    this.calls = calls;
  }

  /** The zone, without records. */
  ZoneSeen find(ZoneChoice choice) {
    if (choice instanceof ZoneChoice.ById zone) {
      return seen(byId(zone.id()).hostedZone());
    }
    if (choice instanceof ZoneChoice.Named zone) {
      return byName(choice, zone.name(), any -> true);
    }
    ZoneChoice.ByName wanted = (ZoneChoice.ByName) choice;
    return byName(
        choice, wanted.name(), zone -> isPrivate(zone) == wanted.isPrivate() && isOf(zone, wanted));
  }

  private GetHostedZoneResponse byId(String id) {
    try {
      return calls.repeatable(
          "reading the zone",
          limit -> route53.getHostedZone(r -> r.id(id).overrideConfiguration(limit)));
    } catch (RuntimeException e) {
      if (e.getCause() instanceof NoSuchHostedZoneException) {
        String found = "There is no hosted zone " + id + ".";
        String next = "Use the id of the private zone, and a client for the account that owns it.";
        throw run.failure(Code.ZONE_UNKNOWN, found, next, e.getCause());
      }
      throw e;
    }
  }

  private ZoneSeen byName(ZoneChoice choice, String name, Predicate<HostedZone> fits) {
    List<HostedZone> named = allNamed(name);
    List<HostedZone> fitting = named.stream().filter(fits).toList();
    boolean nameAlone = choice instanceof ZoneChoice.Named;
    if (fitting.size() == 1) {
      return seen(fitting.get(0));
    }
    if (fitting.isEmpty()) {
      String others =
          named.isEmpty()
              ? "no zone with this name exists"
              : "existing zones with this name: " + listed(named);
      throw run.failure(
          Code.ZONE_UNKNOWN,
          "There is no %s; %s.".formatted(choice, others),
          (nameAlone
                  ? "Check the name."
                  : "Check the name, the kind (private or public) and the VPC.")
              + " Check that the client uses the account that owns the zone.",
          null);
    }
    throw run.failure(
        Code.ZONE_AMBIGUOUS,
        "There is more than one %s: %s.".formatted(choice, listed(fitting)),
        nameAlone
            ? "Give the id of the zone in place of its name."
            : "Choose the zone by its id, or by its VPC.",
        null);
  }

  // They come in the order of their names, from the given one on.
  private List<HostedZone> allNamed(String name) {
    List<HostedZone> found = new ArrayList<>();
    String fromId = "";
    while (true) {
      ListHostedZonesByNameResponse page = page(name, fromId);
      page.hostedZones().stream()
          .filter(zone -> DnsName.normalized(zone.name()).equals(name))
          .forEach(found::add);
      boolean more =
          Boolean.TRUE.equals(page.isTruncated())
              && DnsName.normalized(page.nextDNSName()).equals(name);
      if (!more) {
        return found;
      }
      fromId = page.nextHostedZoneId();
    }
  }

  private ListHostedZonesByNameResponse page(String name, String fromId) {
    return calls.repeatable(
        "finding the zone",
        limit ->
            route53.listHostedZonesByName(r ->
                r.dnsName(name + ".")
                    .hostedZoneId(fromId.isEmpty() ? null : fromId)
                    .overrideConfiguration(limit)));
  }

  private boolean isOf(HostedZone zone, ZoneChoice.ByName choice) {
    return choice
        .vpc()
        .map(id -> byId(plainId(zone)).vpCs().stream().anyMatch(vpc -> id.equals(vpc.vpcId())))
        .orElse(true);
  }

  private static String listed(List<HostedZone> zones) {
    return zones.stream()
        .map(zone -> (isPrivate(zone) ? "private " : "public ") + plainId(zone) + comment(zone))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static String comment(HostedZone zone) {
    String comment = zone.config() == null ? null : zone.config().comment();
    return comment == null || comment.isBlank() ? "" : " (" + comment + ")";
  }

  /** See LinkedService in the API reference of Route 53. */
  private ZoneSeen seen(HostedZone zone) {
    if (zone.linkedService() != null) {
      throw run.failure(
          Code.ZONE_UNKNOWN,
          "The zone %s belongs to %s, so Route 53 lets nobody else change it."
              .formatted(plainId(zone), zone.linkedService().servicePrincipal()),
          "Choose another zone, or change the records through that service.",
          null);
    }
    return new ZoneSeen(plainId(zone), DnsName.normalized(zone.name()), isPrivate(zone), Map.of());
  }

  private static boolean isPrivate(HostedZone zone) {
    return zone.config() != null && Boolean.TRUE.equals(zone.config().privateZone());
  }

  private static String plainId(HostedZone zone) {
    return DnsNames.zoneId(zone.id());
  }
}
