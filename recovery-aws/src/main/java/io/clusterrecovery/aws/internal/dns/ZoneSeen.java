package io.clusterrecovery.aws.internal.dns;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The observed state of a zone.
 *
 * @param id its id
 * @param name its name, without the dot at the end
 * @param isPrivate whether it is a private zone
 * @param records every record set that was read, of any type, by whole name
 */
public record ZoneSeen(
    String id,
    String name,
    boolean isPrivate,
    Map<String, List<RecordSeen>> records,
    ZoneContext context) {
  /** A zone whose context was not read. */
  ZoneSeen(String id, String name, boolean isPrivate, Map<String, List<RecordSeen>> records) {
    this(id, name, isPrivate, records, ZoneContext.NONE);
  }

  /** All records, sorted. */
  Stream<RecordSeen> all() {
    return records.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing(record -> record.id().toString()));
  }

  /** The domain at or above that name, which this zone hands to other name servers. */
  Optional<String> delegation(String wholeName) {
    for (String at = wholeName; at.endsWith("." + name); at = at.substring(at.indexOf('.') + 1)) {
      if (!named(at, "NS").isEmpty()) {
        return Optional.of(at);
      }
    }
    return Optional.empty();
  }

  /** The addresses that a name leads to within this zone, also through CNAMEs and aliases. */
  Set<String> addressesOf(String wholeName) {
    Set<String> addresses = new TreeSet<>();
    for (String reached : namesFrom(wholeName)) {
      named(reached).forEach(record -> addresses.addAll(record.addresses()));
    }
    return addresses;
  }

  /** A name, and the names that this zone's CNAMEs and aliases lead to from there. */
  Set<String> namesFrom(String wholeName) {
    Deque<String> open = new ArrayDeque<>(List.of(wholeName));
    Set<String> visited = new HashSet<>();
    while (!open.isEmpty()) {
      String next = open.remove();
      if (visited.add(next)) {
        named(next).forEach(record -> record.otherName().ifPresent(open::add));
      }
    }
    return visited;
  }

  /** The same zone after these edits. */
  ZoneSeen after(List<DnsEdit> edits) {
    Map<String, List<RecordSeen>> changed = new LinkedHashMap<>(records);
    for (DnsEdit edit : edits) {
      List<RecordSeen> sets = new ArrayList<>(changed.getOrDefault(edit.id().name(), List.of()));
      sets.removeIf(record -> record.id().equals(edit.id()));
      edit.after().ifPresent(sets::add);
      changed.put(edit.id().name(), sets);
    }
    return new ZoneSeen(id, name, isPrivate, changed, context);
  }

  /**
   * The seconds for which resolvers may keep the answers that these edits replace. An alias has the
   * TTL of its target, which is 60 for AWS's services (API reference, ResourceRecordSet, "TTL").
   */
  long oldTtl(List<DnsEdit> edits) {
    return edits.stream().flatMap(e -> e.before().stream()).mapToLong(this::ttl).max().orElse(0);
  }

  private long ttl(RecordSeen record) {
    if (record.set().aliasTarget() == null) {
      return record.ttl();
    }
    return record.otherName().stream()
        .flatMap(target -> named(target, record.type()).stream())
        .filter(target -> target.set().aliasTarget() == null)
        .mapToLong(RecordSeen::ttl)
        .max()
        .orElse(60);
  }

  List<RecordSeen> named(String wholeName) {
    return records.getOrDefault(wholeName, List.of());
  }

  List<RecordSeen> named(String wholeName, String type) {
    return named(wholeName).stream().filter(r -> r.type().equals(type)).toList();
  }

  Optional<RecordSeen> find(RecordId record) {
    return named(record.name()).stream().filter(r -> r.id().equals(record)).findFirst();
  }

  /** The records of that name and type, as plans and errors show them. */
  String shown(String wholeName, String type) {
    List<String> shown = named(wholeName, type).stream().map(RecordSeen::shown).toList();
    return shown.isEmpty() ? "absent" : String.join(" and ", shown);
  }
}
