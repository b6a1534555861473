package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.aws.internal.calls.Ip;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which member is {@code etcd-0}, {@code etcd-1}, …: who has a record keeps it, and who has
 * none takes the index of a lost host, the lowest first, or the next one that is free.
 */
final class EtcdIndexes {
  private static final String SRV = "SRV";

  private final DnsSettings.Etcd etcd;
  private final Set<String> lost;
  private final ZoneSeen zone;
  private final String type;
  private final Map<String, String> addresses = new LinkedHashMap<>();
  private final List<Refusal> refusals = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private EtcdIndexes(DnsSettings.Etcd etcd, Set<String> lost, ZoneSeen zone) {
    this.etcd = etcd;
    this.lost = lost;
    this.zone = zone;
    this.type = Ip.recordType(etcd.members().get(0));
  }

  /**
   * The records that etcd's discovery needs.
   *
   * @param addresses the address of each name, by whole name
   * @param services every value that the SRV record shall have
   * @param leftOut the addresses whose records belong to no member
   */
  record Given(
      Map<String, String> addresses,
      List<String> services,
      List<Refusal> refusals,
      List<String> notes,
      List<String> leftOut) {}

  static Given decide(DnsSettings.Etcd etcd, Set<String> lost, ZoneSeen zone) {
    return new EtcdIndexes(etcd, lost, zone).given();
  }

  static String serviceName(String domain) {
    return "_etcd-server-ssl._tcp." + domain;
  }

  private Given given() {
    NavigableMap<Integer, RecordSeen> unclaimed = keepThoseThatHaveOne();
    List<String> newcomers = new ArrayList<>(etcd.members());
    newcomers.removeAll(addresses.values());
    List<Integer> free = free(unclaimed, newcomers.size());
    for (String newcomer : newcomers) {
      int index = free.isEmpty() ? nextUnused(unclaimed) : free.removeFirst();
      unclaimed.remove(index);
      addresses.put(name(index), newcomer);
    }
    List<String> services = services(unclaimed);
    // The search of the zone names the records of lost hosts.
    unclaimed.values().removeIf(record -> !lost.isEmpty() && holdsLost(record));
    unclaimed.forEach((index, record) ->
        notes.add(
            "%s (%s) belongs to no member and stays unchanged"
                .formatted(name(index), String.join(", ", record.values()))));
    return new Given(
        addresses,
        services,
        refusals,
        notes,
        unclaimed.values().stream().flatMap(record -> record.addresses().stream()).toList());
  }

  private NavigableMap<Integer, RecordSeen> keepThoseThatHaveOne() {
    NavigableMap<Integer, RecordSeen> unclaimed = new TreeMap<>();
    present()
        .forEach((index, record) -> {
          String held =
              record.values().isEmpty() ? "" : MasterIdentity.normalize(record.values().get(0));
          boolean kept =
              record.values().size() == 1
                  && etcd.members().contains(held)
                  && !addresses.containsValue(held);
          if (kept) {
            addresses.put(name(index), held);
          } else {
            unclaimed.put(index, record);
          }
        });
    return unclaimed;
  }

  private NavigableMap<Integer, RecordSeen> present() {
    String pattern = "etcd-(0|[1-9]\\d{0,3})\\." + java.util.regex.Pattern.quote(etcd.domain());
    NavigableMap<Integer, RecordSeen> present = new TreeMap<>();
    zone.records().keySet().stream()
        .filter(name -> name.matches(pattern))
        .forEach(name ->
            zone.named(name, type).stream()
                .findFirst()
                .ifPresent(record -> present.put(index(name), record)));
    return present;
  }

  private List<Integer> free(NavigableMap<Integer, RecordSeen> unclaimed, int newcomers) {
    List<Integer> free =
        unclaimed.entrySet().stream()
            .filter(e -> lost.isEmpty() || holdsLost(e.getValue()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toCollection(ArrayList::new));
    if (lost.isEmpty() && newcomers > 0 && free.size() > newcomers) {
      String names = free.stream().map(this::name).collect(Collectors.joining(", "));
      refusals.add(
          new Refusal(
              Code.RECORD_NOT_NAMED,
              "%s new members could take the records of %s hosts that are not members: %s."
                  .formatted(newcomers, free.size(), names),
              "Give the addresses of all members, or give the addresses of the lost hosts with %s."
                  .formatted(Setting.LOST)));
    }
    return free;
  }

  private boolean holdsLost(RecordSeen record) {
    return record.values().stream().map(MasterIdentity::normalize).allMatch(lost::contains);
  }

  private int nextUnused(NavigableMap<Integer, RecordSeen> unclaimed) {
    int index = 0;
    while (unclaimed.containsKey(index) || addresses.containsKey(name(index))) {
      index++;
    }
    return index;
  }

  // Priority, weight and port are as those of the entries that are there already.
  private List<String> services(Map<Integer, RecordSeen> unclaimed) {
    List<String> values =
        zone.named(serviceName(etcd.domain()), SRV).stream()
            .findFirst()
            .map(RecordSeen::values)
            .orElse(List.of());
    String before =
        values.stream()
            .findFirst()
            .map(value -> value.substring(0, value.lastIndexOf(' ') + 1))
            .orElse("0 10 2380 ");
    List<String> services = new ArrayList<>();
    Set<String> listed = new HashSet<>();
    for (String value : values) {
      String host = DnsNames.serviceTarget(value);
      Optional<String> member = memberAt(host);
      if (member.isPresent() ? listed.add(member.get()) : stays(host, unclaimed)) {
        services.add(value);
      }
    }
    for (String name : new TreeMap<>(byIndex()).values()) {
      if (memberAt(name).filter(listed::add).isPresent()) {
        services.add(before + name);
      }
    }
    return services;
  }

  /** The member that a name leads to after the update. */
  private Optional<String> memberAt(String host) {
    return Optional.ofNullable(addresses.get(host))
        .or(() -> zone.addressesOf(host).stream().filter(etcd.members()::contains).findFirst());
  }

  /** Discovery fails while the record lists a host that is no member (etcd issue 10002). */
  private boolean stays(String host, Map<Integer, RecordSeen> unclaimed) {
    Set<String> at = zone.addressesOf(host);
    boolean indexed = unclaimed.keySet().stream().map(this::name).anyMatch(host::equals);
    if ((indexed && lost.isEmpty()) || (!at.isEmpty() && lost.containsAll(at))) {
      return false;
    }
    notes.add(
        "the service record %s lists %s, which is no member and stays"
            .formatted(serviceName(etcd.domain()), host));
    return true;
  }

  private Map<Integer, String> byIndex() {
    return addresses.keySet().stream().collect(Collectors.toMap(EtcdIndexes::index, name -> name));
  }

  private String name(int index) {
    return "etcd-" + index + "." + etcd.domain();
  }

  private static int index(String name) {
    return Integer.parseInt(name.substring("etcd-".length(), name.indexOf('.')));
  }
}
