package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides, of one record, whether it may be touched and how it has to change. */
final class RecordRules {
  private static final String SRV = "SRV";

  private final DnsSettings settings;
  private final ZoneSeen zone;
  private final DnsAccepted accepted;
  private final RecordOwners owners;

  RecordRules(DnsSettings settings, ZoneSeen zone) {
    this.settings = settings;
    this.zone = zone;
    this.accepted = settings.accepted().within(zone.name());
    this.owners = new RecordOwners(zone);
  }

  /** Every reason not to touch it. */
  List<Refusal> against(RecordId id, List<String> values) {
    List<Refusal> refusals = new ArrayList<>();
    // A CNAME can stand beside no other record of its name.
    zone.named(id.name(), "CNAME").forEach(record -> refusals.add(byHand(id, "CNAME", record)));
    if (chosen(id).filter(record -> record.holds(values)).isEmpty()) {
      owner(id).ifPresent(owner -> refusals.add(owned(id, owner)));
    }
    refusals.addAll(againstRouting(id));
    chosen(id)
        .filter(record -> !record.holds(values))
        .ifPresent(record -> refusals.addAll(againstContent(id, record, values)));
    return refusals;
  }

  /** The record set that is there, if there is one and no doubt about which one is meant. */
  Optional<RecordSeen> chosen(RecordId id) {
    List<RecordSeen> sets = zone.named(id.name(), id.type());
    String identifier = accepted.routed().getOrDefault(id.name(), "");
    return sets.stream().filter(r -> r.id().setIdentifier().equals(identifier)).findFirst();
  }

  /** The edit that a record without a refusal needs. */
  Optional<DnsEdit> edit(RecordId id, List<String> values) {
    Optional<RecordSeen> old = chosen(id);
    if (old.isEmpty()) {
      return Optional.of(
          DnsEdit.creating(
              RecordSeen.plain(id.name(), id.type(), settings.ttlOfNew().toSeconds(), values)));
    }
    RecordSeen seen = old.get();
    if (seen.set().aliasTarget() != null) {
      RecordSeen bare =
          new RecordSeen(
              seen.set().toBuilder()
                  .aliasTarget((software.amazon.awssdk.services.route53.model.AliasTarget) null)
                  .ttl(settings.ttlOfNew().toSeconds())
                  .build());
      return Optional.of(DnsEdit.replacing(seen, bare.with(values)));
    }
    return seen.holds(values)
        ? Optional.empty()
        : Optional.of(DnsEdit.replacing(seen, seen.with(values)));
  }

  private List<Refusal> againstRouting(RecordId id) {
    List<RecordSeen> routed =
        zone.named(id.name(), id.type()).stream()
            .filter(r -> !r.id().setIdentifier().isEmpty())
            .toList();
    if (routed.isEmpty()) {
      return List.of();
    }
    String identifier = accepted.routed().get(id.name());
    if (identifier != null && chosen(id).isPresent()) {
      return List.of();
    }
    String next =
        "Change this record by hand, or choose one of its record sets with %s: %s."
            .formatted(
                Setting.DNS_ROUTED.with("\"%s\", …".formatted(id.name())),
                routed.stream().map(r -> r.id().setIdentifier()).collect(Collectors.joining(", ")));
    return List.of(unsupported(id, described(routed.get(0)), next));
  }

  private List<Refusal> againstContent(RecordId id, RecordSeen record, List<String> values) {
    List<Refusal> refusals = new ArrayList<>();
    if (record.set().aliasTarget() != null && !accepted.alias().contains(id.name())) {
      String next =
          "Change this record by hand, or allow the change with %s."
              .formatted(Setting.DNS_ALIAS.quoting(id.name()));
      refusals.add(unsupported(id, described(record), next));
    }
    if (record.values().size() > 1
        && !id.type().equals(SRV)
        && !accepted.severalValues().contains(id.name())) {
      String next =
          "To change only the lost values, %s. To set all values to one, allow the change with %s."
              .formatted(Setting.REPLACE_ADDRESSES, Setting.DNS_SEVERAL_VALUES.quoting(id.name()));
      refusals.add(unsupported(id, described(record), next));
    }
    foreign(id, record, values).ifPresent(refusals::add);
    return refusals;
  }

  private Optional<Refusal> foreign(RecordId id, RecordSeen record, List<String> values) {
    boolean all = settings.lost().isEmpty() || id.type().equals(SRV);
    boolean named =
        record.addresses().stream()
            .allMatch(a -> settings.lost().contains(a) || values.contains(a));
    if (all || named || accepted.foreign().contains(id.name())) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.RECORD_NOT_NAMED,
            "The record %s is %s, but this is not the address of a lost host (%s)."
                .formatted(id, record.shown(), sorted(settings.lost())),
            (record.values().size() > 1
                    ? "To keep the other hosts in the record, %s. "
                        .formatted(Setting.REPLACE_ADDRESSES)
                    : "")
                + "If the record may be taken from this host, %s, or allow the change with %s."
                    .formatted(Setting.ADD_LOST_ADDRESS, Setting.DNS_FOREIGN.quoting(id.name()))));
  }

  private Optional<String> owner(RecordId id) {
    return accepted.foreign().contains(id.name()) ? Optional.empty() : owners.of(id);
  }

  private static Refusal owned(RecordId id, String owner) {
    return new Refusal(
        Code.RECORD_NOT_NAMED,
        "The record %s is managed by another program, which would undo the change: %s."
            .formatted(id, owner),
        "Change the record in that program, or allow the change with %s."
            .formatted(Setting.DNS_FOREIGN.quoting(id.name())));
  }

  private static Refusal byHand(RecordId id, String kind, RecordSeen record) {
    String described = "of kind %s (%s)".formatted(kind, String.join(", ", record.values()));
    return unsupported(id, described, "Change this record by hand, or do not include it.");
  }

  private static Refusal unsupported(RecordId id, String described, String next) {
    String found = "The record %s is %s, not a single address.".formatted(id.name(), described);
    return new Refusal(Code.RECORD_UNSUPPORTED, found, next);
  }

  private static String described(RecordSeen seen) {
    return "of kind %s (%s)".formatted(seen.kind().orElse("multi-value"), seen.shown());
  }

  private static String sorted(java.util.Set<String> addresses) {
    return addresses.stream().sorted().collect(Collectors.joining(", "));
  }
}
