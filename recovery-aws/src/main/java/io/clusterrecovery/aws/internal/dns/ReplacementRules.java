package io.clusterrecovery.aws.internal.dns;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides how lost addresses are replaced in the records that have them. */
final class ReplacementRules {
  private final Map<String, String> replacements;
  private final ZoneSeen zone;
  private final DnsAccepted accepted;
  private final Optional<PeersOnly> peersOnly;

  ReplacementRules(DnsSettings settings, ZoneSeen zone) {
    this.replacements = settings.leaving().replacements();
    this.zone = zone;
    this.peersOnly = settings.peersOnly();
    this.accepted = settings.accepted().within(zone.name());
  }

  /** {@return the records with a lost or a new address, in names that this zone answers for} */
  List<RecordSeen> concerned() {
    return zone.all()
        .filter(record -> record.addresses().stream().anyMatch(this::isLostOrNew))
        .filter(record -> zone.delegation(record.id().name()).isEmpty())
        .toList();
  }

  private boolean isLostOrNew(String address) {
    return replacements.containsKey(address) || replacements.containsValue(address);
  }

  /**
   * {@return the edit of a concerned record} Nobody has named the record, so one that another
   * program manages is no reason to refuse. It stays, and the search lists it.
   */
  Optional<DnsEdit> edit(RecordSeen record) {
    boolean managed =
        !accepted.foreign().contains(record.id().name())
            && new RecordOwners(zone).of(record.id()).isPresent();
    if (managed || record.set().trafficPolicyInstanceId() != null) {
      return Optional.empty();
    }
    // Route 53 rejects a record that has a value twice.
    List<String> values =
        record.addresses().stream().map(old -> replace(record, old)).distinct().toList();
    return record.holds(values)
        ? Optional.empty()
        : Optional.of(DnsEdit.replacing(record, record.with(values)));
  }

  private String replace(RecordSeen record, String address) {
    String now = replacements.getOrDefault(address, address);
    return peersOnly.map(part -> part.allows(record, now, zone)).orElse(true) ? now : address;
  }

  /** {@return a task for each replacement of which the zone has neither address} */
  List<String> notFound() {
    Set<String> there = addresses();
    return replacements.entrySet().stream()
        .filter(pair -> !there.contains(pair.getKey()) && !there.contains(pair.getValue()))
        .map(pair ->
            "Check the address and the zone: no record that zone %s answers for has %s or %s."
                .formatted(zone.id(), pair.getKey(), pair.getValue()))
        .toList();
  }

  /** {@return a warning for each replacement that is done already, or was given wrongly} */
  List<String> onlyNewFound() {
    Set<String> there = addresses();
    return replacements.entrySet().stream()
        .filter(pair -> !there.contains(pair.getKey()) && there.contains(pair.getValue()))
        .map(pair -> onlyNew(pair.getKey(), pair.getValue()))
        .toList();
  }

  /** {@return the warnings that would be about these edits of the same run} */
  static List<String> explainedBy(List<DnsEdit> own, Map<String, String> replacements) {
    Set<String> replaced = new HashSet<>();
    own.forEach(edit -> edit.before().ifPresent(record -> replaced.addAll(record.addresses())));
    return replacements.entrySet().stream()
        .filter(pair -> replaced.contains(pair.getKey()))
        .map(pair -> onlyNew(pair.getKey(), pair.getValue()))
        .toList();
  }

  private static String onlyNew(String lost, String fresh) {
    return "No record has the lost address %s. Unless an earlier run has replaced it with %s, check both addresses and their order."
        .formatted(lost, fresh);
  }

  private Set<String> addresses() {
    Set<String> there = new HashSet<>();
    concerned().forEach(record -> there.addAll(record.addresses()));
    return there;
  }

  /** {@return a warning that names the domains below, for which other zones answer} */
  Optional<String> notSearched() {
    List<String> others = new ArrayList<>();
    zone.all()
        .filter(record -> record.type().equals("NS") && !record.id().name().equals(zone.name()))
        .forEach(record -> others.add(record.id().name()));
    zone.context().inner().forEach(inner -> others.add(inner.name()));
    return others.isEmpty() || replacements.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Other zones answer for these domains, so the SDK does not search them: %s."
                .formatted(String.join(", ", new TreeSet<>(others))));
  }
}
