package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.Code;
import io.clusterrecovery.Hazard;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.aws.internal.calls.Ip;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides, of what was seen of a zone, what is wanted in it and what has to change for that. */
public final class DnsRules {
  private final DnsSettings settings;
  private final ZoneSeen zone;
  private final List<Refusal> refusals = new ArrayList<>();
  private final List<String> tasks = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<HazardEntry> hazards = new ArrayList<>();
  private final List<DnsEdit> edits = new ArrayList<>();
  private final List<DnsDecision.Held> held = new ArrayList<>();
  private final Map<RecordId, List<String>> wanted = new LinkedHashMap<>();

  private DnsRules(DnsSettings settings, ZoneSeen zone) {
    this.settings = settings;
    this.zone = zone;
  }

  public static DnsDecision decide(DnsSettings settings, ZoneSeen zone) {
    return new DnsRules(settings, zone).decision();
  }

  private DnsDecision decision() {
    checkZone();
    settings.records().forEach(this::want);
    settings.etcd().ifPresent(this::wantEtcd);
    RecordRules rules = new RecordRules(settings, zone);
    wanted.forEach((id, values) -> {
      List<Refusal> against = rules.against(id, values);
      refusals.addAll(against);
      if (against.isEmpty()) {
        Optional<DnsEdit> edit = rules.edit(id, values);
        edit.ifPresent(edits::add);
        held.add(held(id, edit, rules));
      }
    });
    replace();
    noteOtherFamilies();
    edits.forEach(this::checkEdit);
    edits.forEach(this::checkTaken);
    return new DnsDecision(refusals, edits, held, tasks, warnings, hazards);
  }

  /** A record that was given by its name gets the given values. */
  private void replace() {
    ReplacementRules rules = new ReplacementRules(settings, zone);
    for (RecordSeen record : rules.concerned()) {
      if (held.stream().noneMatch(named -> named.id().equals(record.id()))) {
        Optional<DnsEdit> edit = rules.edit(record);
        edit.ifPresent(edits::add);
        Optional<RecordSeen> after = edit.map(DnsEdit::after).orElse(Optional.of(record));
        // A record that stays with a lost address is not as wanted.
        if (edit.isPresent()
            || Collections.disjoint(
                record.addresses(), settings.leaving().replacements().keySet())) {
          held.add(new DnsDecision.Held(record.id(), after));
        }
      }
    }
    tasks.addAll(rules.notFound());
    warnings.addAll(rules.onlyNewFound());
    rules.notSearched().ifPresent(warnings::add);
  }

  private void checkEdit(DnsEdit edit) {
    RecordId id = edit.id();
    if (edit.before().isEmpty() && !settings.leaving().all().isEmpty()) {
      warnings.add(
          "The record %s does not exist, so it is created. If a lost host had it, check the name and the zone."
              .formatted(id));
    }
    List<String> before = edit.before().map(RecordSeen::addresses).orElse(List.of());
    for (String address : edit.after().map(RecordSeen::addresses).orElse(List.of())) {
      if (settings.lost().contains(address) && !before.contains(address)) {
        warnings.add(
            "The record %s gets the lost address %s. That is right only if a new host has it now."
                .formatted(id, address));
      }
    }
    if (!settings.accepted().within(zone.name()).foreign().contains(id.name())) {
      new RecordOwners(zone)
          .doubtful(id)
          .ifPresent(mark ->
              warnings.add(
                  "This text may be left from another record. If it marks %s, external-dns will undo the change: %s."
                      .formatted(id, mark)));
    }
  }

  /** Judges the addresses that a record loses. */
  private void checkTaken(DnsEdit edit) {
    List<String> after = edit.after().map(RecordSeen::addresses).orElse(List.of());
    List<String> taken =
        edit.before().map(RecordSeen::addresses).orElse(List.of()).stream()
            .filter(address -> !after.contains(address))
            .toList();
    List<String> surviving = taken.stream().filter(settings.surviving()::contains).toList();
    List<String> unnamed =
        taken.stream().filter(one -> !settings.leaving().isCalledLost(one)).toList();
    String name = edit.id().name();
    if (!surviving.isEmpty()) {
      refuse(
          Code.RECORD_NOT_NAMED,
          "The record %s would be taken from %s, which is a surviving master."
              .formatted(edit.id(), String.join(", ", surviving)),
          "Check the names and addresses that you have given. If that master is lost too, say so first.");
    } else if (!unnamed.isEmpty()) {
      String addresses = String.join(", ", unnamed);
      DnsAccepted accepted = settings.accepted().within(zone.name());
      hazards.add(
          new HazardEntry(
              Hazard.Kind.RECORD_IN_USE,
              name + " at " + addresses,
              "The record %s is taken from %s, which is not called lost. A host that still serves there loses its name."
                  .formatted(edit.id(), addresses),
              "%s, if that host is gone".formatted(Setting.ADD_LOST_ADDRESS),
              accepted.foreign().contains(name) || accepted.severalValues().contains(name)));
    }
  }

  private void note(String left) {
    tasks.add("Correct or delete this record if it leads to a lost host: " + left + ".");
  }

  private static DnsDecision.Held held(RecordId id, Optional<DnsEdit> edit, RecordRules rules) {
    Optional<RecordSeen> record = edit.isPresent() ? edit.get().after() : rules.chosen(id);
    return new DnsDecision.Held(record.map(RecordSeen::id).orElse(id), record);
  }

  private void checkZone() {
    if (!zone.isPrivate() && !settings.accepted().publicZone()) {
      refuse(
          Code.ZONE_UNKNOWN,
          "Zone %s is not a private zone. It is the public zone %s."
              .formatted(zone.id(), zone.name()),
          "Use the id of the private zone, or allow the public zone with %s."
              .formatted(Setting.PUBLIC_ZONE));
    }
  }

  private void want(AddressRecord record) {
    Optional<String> whole = DnsNames.within(zone.name(), record.name());
    if (whole.isEmpty()) {
      refuseOutside("The name " + record.name());
      return;
    }
    want(RecordId.plain(whole.get(), Ip.recordType(record.address())), List.of(record.address()));
  }

  private void wantEtcd(DnsSettings.Etcd etcd) {
    if (DnsNames.within(zone.name(), etcd.domain()).filter(etcd.domain()::equals).isEmpty()) {
      refuseOutside("The domain " + etcd.domain());
      return;
    }
    EtcdIndexes.Given given = EtcdIndexes.decide(etcd, settings.lost(), zone);
    refusals.addAll(given.refusals());
    given.leftOut().stream()
        .filter(settings.surviving()::contains)
        .forEach(address ->
            refuse(
                Code.RECORD_NOT_NAMED,
                "etcd's records would leave out %s, which is a surviving master."
                    .formatted(address),
                "Give the addresses of all members. If that master is lost too, say so first."));
    given.notes().forEach(this::note);
    given
        .addresses()
        .forEach((name, ip) -> want(RecordId.plain(name, Ip.recordType(ip)), List.of(ip)));
    want(RecordId.plain(EtcdIndexes.serviceName(etcd.domain()), "SRV"), given.services());
  }

  private void want(RecordId id, List<String> values) {
    Optional<String> delegated = zone.delegation(id.name());
    if (delegated.isPresent()) {
      refuse(
          Code.ZONE_UNKNOWN,
          "Zone %s (%s) does not answer for %s: an NS record hands %s to other name servers."
              .formatted(zone.id(), zone.name(), id.name(), delegated.get()),
          "Use the zone %s.".formatted(delegated.get()));
      return;
    }
    List<String> earlier = wanted.putIfAbsent(id, values);
    if (earlier != null && !earlier.equals(values)) {
      refuse(
          Code.RECORD_UNSUPPORTED,
          "The record %s was given twice: %s and %s."
              .formatted(id, String.join(", ", earlier), String.join(", ", values)),
          "Give each record only once.");
    }
  }

  private void noteOtherFamilies() {
    for (RecordId id : wanted.keySet()) {
      String other = id.type().equals("A") ? "AAAA" : "A";
      boolean stays =
          !id.type().equals("SRV") && !wanted.containsKey(RecordId.plain(id.name(), other));
      if (stays && !zone.named(id.name(), other).isEmpty()) {
        note(
            "%s also has %s %s, which was not given and stays unchanged"
                .formatted(id.name(), other, zone.shown(id.name(), other)));
      }
    }
  }

  private void refuseOutside(String what) {
    refuse(
        Code.RECORD_UNSUPPORTED,
        "%s is not in zone %s (%s).".formatted(what, zone.id(), zone.name()),
        "Use a name that ends with the name of the zone, or a name without a dot.");
  }

  private void refuse(Code code, String found, String next) {
    refusals.add(new Refusal(code, found, next));
  }
}
