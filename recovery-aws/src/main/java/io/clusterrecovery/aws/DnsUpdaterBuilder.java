package io.clusterrecovery.aws;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.aws.internal.calls.Ip;
import io.clusterrecovery.aws.internal.calls.SettingChecks;
import io.clusterrecovery.aws.internal.dns.DnsAccepted;
import io.clusterrecovery.aws.internal.dns.DnsBatches;
import io.clusterrecovery.aws.internal.dns.DnsNames;
import io.clusterrecovery.aws.internal.dns.DnsSettings;
import io.clusterrecovery.aws.internal.dns.LostAddresses;
import io.clusterrecovery.aws.internal.dns.PeersOnly;
import io.clusterrecovery.aws.internal.dns.ZoneChoice;
import io.clusterrecovery.aws.internal.dns.ZoneReads;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.net.PeerRecords;
import io.clusterrecovery.internal.shared.plan.Filling;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * Collects the settings of a {@link DnsUpdater}. Calling a setter for a single value twice throws
 * an {@link IllegalStateException} that names the first value. Not thread-safe.
 */
public final class DnsUpdaterBuilder {
  private static final Duration DEFAULT_TTL = Duration.ofSeconds(60);
  private static final Duration DEFAULT_LIMIT = Duration.ofMinutes(5);
  private static final Duration DEFAULT_CALL_LIMIT = Duration.ofSeconds(15);
  private static final Duration LONGEST_TTL = Duration.ofSeconds(Integer.MAX_VALUE);

  private final Route53Client route53;
  private final List<AddressRecord> records = new ArrayList<>();
  private final Map<String, String> replacements = new TreeMap<>();
  private final Set<String> lost = new LinkedHashSet<>();
  private final Set<String> surviving = new LinkedHashSet<>();
  private final Set<String> alias = new TreeSet<>();
  private final Map<String, String> routed = new TreeMap<>();
  private final Set<String> severalValues = new TreeSet<>();
  private final Set<String> foreign = new TreeSet<>();
  private final Set<String> resolvers = new LinkedHashSet<>();
  private final ZoneReads readsOfPorts = new ZoneReads();
  private @Nullable ZoneChoice zone;
  private DnsSettings.@Nullable Etcd etcd;
  private @Nullable Duration ttl;
  private @Nullable Duration syncLimit;
  private @Nullable Duration callLimit;
  private @Nullable Duration oldTtlLimit;
  private boolean publicAccepted;
  private @Nullable Filling<DnsUpdaterBuilder> filling;

  static {
    Filling.accessBy(DnsUpdaterBuilder.class, (builder, filling) -> builder.filling = filling);
  }

  DnsUpdaterBuilder(Route53Client route53) {
    this.route53 = requireNonNull(route53, "route53");
  }

  /**
   * Sets the zone by its id. This is the safest way, because a private and a public zone can have
   * the same name.
   *
   * @param id such as {@code Z0123456789ABC}, with or without {@code /hostedzone/} before it
   * @throws IllegalArgumentException if this cannot be an id
   */
  public DnsUpdaterBuilder zone(String id) {
    String plain = DnsNames.zoneId(requireNonNull(id, "id"));
    if (!plain.matches("[A-Za-z0-9]{1,32}")) {
      throw new IllegalArgumentException("'" + id + "' is not the id of a hosted zone");
    }
    return chosen(new ZoneChoice.ById(plain));
  }

  /**
   * Sets the zone by its name. Refused if several zones have it, such as a private and a public
   * one. A public zone also needs {@link #acceptPublicZone}.
   */
  public DnsUpdaterBuilder zoneNamed(String name) {
    return chosen(new ZoneChoice.Named(DnsName.require(name)));
  }

  /** Sets the zone to the private zone with that name. Refused if there are several. */
  public DnsUpdaterBuilder privateZone(String name) {
    return chosen(new ZoneChoice.ByName(DnsName.require(name), true, Optional.empty()));
  }

  /** Sets the zone to the private zone with that name for that VPC, given by the VPC's id. */
  public DnsUpdaterBuilder privateZone(String name, String vpc) {
    Optional<String> id = Optional.of(requireNonNull(vpc, "vpc"));
    return chosen(new ZoneChoice.ByName(DnsName.require(name), true, id));
  }

  /** Sets the zone to the public zone with that name. This also allows changes of a public zone. */
  public DnsUpdaterBuilder publicZone(String name) {
    publicAccepted = true;
    return chosen(new ZoneChoice.ByName(DnsName.require(name), false, Optional.empty()));
  }

  /**
   * Adds a record with exactly this address: type A for IPv4, AAAA for IPv6. A name may be given
   * once for each type.
   *
   * @param name a full name in the zone, or a name without a dot, to which the name of the zone is
   *     added
   * @param ip an IPv4 or IPv6 address
   * @throws IllegalArgumentException if the name or the address is not valid, or if that record was
   *     already given
   */
  public DnsUpdaterBuilder record(String name, String ip) {
    AddressRecord record = new AddressRecord(DnsName.require(name), Ip.require(ip));
    String type = Ip.recordType(record.address());
    for (AddressRecord earlier : records) {
      if (earlier.name().equals(record.name()) && Ip.recordType(earlier.address()).equals(type)) {
        throw new IllegalArgumentException(
            "record '%s' was already given: %s".formatted(name, earlier.address()));
      }
    }
    records.add(record);
    return this;
  }

  /**
   * Replaces an address in every record of the zone that has it, and leaves the other values and
   * settings of these records unchanged. The plan shows the records. One that another program
   * manages stays, unless you allow its change with {@link #acceptForeign}; the result lists it.
   *
   * @param lostAddress the IPv4 or IPv6 address of a lost host
   * @param newAddress the address that takes its place, of the same family
   * @throws IllegalArgumentException if an address is not valid, if the families differ, if the
   *     lost address was given already, or if an address is both lost and new
   */
  public DnsUpdaterBuilder replace(String lostAddress, String newAddress) {
    String from = Ip.require(lostAddress);
    String to = Ip.require(newAddress);
    if (!Ip.recordType(from).equals(Ip.recordType(to))) {
      throw new IllegalArgumentException(
          "%s and %s must both be IPv4 addresses, or both IPv6".formatted(from, to));
    }
    if (replacements.containsKey(from)) {
      throw new IllegalArgumentException(
          "%s is already replaced by %s".formatted(from, replacements.get(from)));
    }
    // A second run would replace the new address again.
    if (from.equals(to) || replacements.containsKey(to) || replacements.containsValue(from)) {
      throw new IllegalArgumentException(
          "%s cannot be replaced by %s: no address may be both lost and new".formatted(from, to));
    }
    replacements.put(from, to);
    return this;
  }

  /**
   * Sets the records for etcd's discovery below that domain: {@code etcd-0}, {@code etcd-1}, … and
   * {@code _etcd-server-ssl._tcp}. A member that already has a record keeps it. A member without a
   * record gets the lowest index of a lost host. The service record lists each member once and no
   * lost host, and keeps its other settings. {@code api} and {@code api-int} are not changed; use
   * {@link #record} for them.
   *
   * @param domain the full domain: the zone's own name, or a name below it
   * @param members the addresses of all etcd members after the recovery: all IPv4, or all IPv6
   * @throws IllegalArgumentException if there is no address, if one is given twice, or if IPv4 and
   *     IPv6 are mixed
   */
  public DnsUpdaterBuilder etcdRecords(String domain, String... members) {
    List<String> addresses = Arrays.stream(members).map(Ip::require).toList();
    if (addresses.isEmpty()
        || Set.copyOf(addresses).size() != addresses.size()
        || addresses.stream().map(Ip::recordType).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "etcdRecords takes one or more addresses of one family, each once: " + addresses);
    }
    DnsSettings.Etcd given = new DnsSettings.Etcd(DnsName.require(domain), addresses);
    etcd = SetOnce.value("etcdRecords", etcd, given);
    return this;
  }

  /**
   * Adds addresses of lost hosts. If at least one is given, {@link #record} and {@link
   * #etcdRecords} take only such addresses out of records. The result lists all that still leads to
   * one.
   */
  public DnsUpdaterBuilder lost(String... addresses) {
    Arrays.stream(addresses).map(Ip::require).forEach(lost::add);
    return this;
  }

  /**
   * Names the addresses of masters that go on serving. A change that would take a record from one
   * of them is refused, whatever else is accepted.
   *
   * @throws IllegalArgumentException if one is no IP address
   */
  public DnsUpdaterBuilder surviving(String... addresses) {
    Arrays.stream(addresses).map(Ip::require).forEach(surviving::add);
    return this;
  }

  /** Allows the change of that record even if it is an alias. It becomes a normal record. */
  public DnsUpdaterBuilder acceptAlias(String name) {
    alias.add(DnsName.require(name));
    return this;
  }

  /**
   * Allows the change of a weighted or otherwise routed record: of the records with that name, the
   * one with that set identifier. Its routing policy stays.
   */
  public DnsUpdaterBuilder acceptRouted(String name, String setIdentifier) {
    String plain = DnsName.require(name);
    String held = routed.putIfAbsent(plain, requireNonNull(setIdentifier, "setIdentifier"));
    if (held != null) {
      throw new IllegalStateException(
          "acceptRouted for %s was already set to '%s'".formatted(plain, held));
    }
    return this;
  }

  /** Allows the change of that record even if it has several values. All of them are replaced. */
  public DnsUpdaterBuilder acceptSeveralValues(String name) {
    severalValues.add(DnsName.require(name));
    return this;
  }

  /**
   * Allows the change of that record even if it belongs to no lost host, or another program manages
   * it.
   */
  public DnsUpdaterBuilder acceptForeign(String name) {
    foreign.add(DnsName.require(name));
    return this;
  }

  /** Allows changes of a public zone. */
  public DnsUpdaterBuilder acceptPublicZone() {
    publicAccepted = true;
    return this;
  }

  /** Sets the TTL of new records in whole seconds; 60 seconds by default. */
  public DnsUpdaterBuilder ttlOfNew(Duration ttl) {
    Limits.positive("ttl", ttl);
    if (ttl.toMillis() % 1000 != 0 || ttl.compareTo(LONGEST_TTL) > 0) {
      throw new IllegalArgumentException(
          "a TTL must be whole seconds that fit in 31 bits, was " + ttl);
    }
    this.ttl = SetOnce.value("ttlOfNew", this.ttl, ttl);
    return this;
  }

  /**
   * Sets how long a change may take to reach all name servers of Route 53; 5 minutes by default.
   */
  public DnsUpdaterBuilder syncLimit(Duration limit) {
    this.syncLimit = SetOnce.value("syncLimit", this.syncLimit, Limits.positive("limit", limit));
    return this;
  }

  /** Sets how long one call may take; 15 seconds by default. */
  public DnsUpdaterBuilder callLimit(Duration limit) {
    this.callLimit = SetOnce.value("callLimit", this.callLimit, Limits.positive("limit", limit));
    return this;
  }

  /**
   * Sets how long to wait at most for the old TTL to pass, after the change has reached all name
   * servers; 5 minutes by default, zero for no wait. {@link DnsResult#staleUntil()} returns the
   * time at which the TTL has passed.
   */
  public DnsUpdaterBuilder oldTtlLimit(Duration limit) {
    if (limit.isNegative()) {
      throw new IllegalArgumentException("oldTtlLimit must be zero or more, was " + limit);
    }
    this.oldTtlLimit = SetOnce.value("oldTtlLimit", this.oldTtlLimit, limit);
    return this;
  }

  /**
   * Adds a resolver that must return the new records at the end, for example the resolver of the
   * masters.
   *
   * @param address its IP address; add a port other than 53 after a colon, with an IPv6 address in
   *     brackets
   */
  public DnsUpdaterBuilder resolver(String address) {
    resolvers.add(requireNonNull(address, "address"));
    return this;
  }

  /**
   * {@return the operation} Checks every setting and does no I/O.
   *
   * @throws IllegalStateException if no zone or no record was given
   */
  public DnsUpdater build() {
    if (filling != null && filling.hasNewMasters() && !hasRecords()) {
      return buildBy(filling);
    }
    DnsUpdater updater = withBase().updater();
    if (!hasRecords()) {
      throw new IllegalStateException(
          "no record was given: name one with record(…) or etcdRecords(…), or use replace(…)");
    }
    return updater;
  }

  private boolean hasRecords() {
    return !records.isEmpty() || etcd != null || !replacements.isEmpty();
  }

  private DnsUpdater updater() {
    return new DnsUpdater(route53, settings(records, replacements, List.of()), new ZoneReads());
  }

  private DnsUpdater buildBy(Filling<DnsUpdaterBuilder> defaults) {
    DnsUpdaterBuilder own = copy();
    Function<DnsUpdaterBuilder, DnsUpdater> build = whole -> own.copy().fillFrom(whole).updater();
    return defaults
        .findWhole()
        .map(build)
        .orElseGet(() ->
            build
                .apply(defaults.base())
                .preparedBy(run -> defaults.prepare(run, DnsUpdater.OPERATION, build::apply)));
  }

  private DnsUpdaterBuilder withBase() {
    return filling == null ? this : copy().fillFrom(filling.base());
  }

  private DnsUpdaterBuilder copy() {
    return new DnsUpdaterBuilder(route53).fillFrom(this);
  }

  private DnsUpdaterBuilder fillFrom(DnsUpdaterBuilder other) {
    if (!hasRecords()) {
      records.addAll(other.records);
      replacements.putAll(other.replacements);
      etcd = other.etcd;
    }
    lost.addAll(other.lost);
    surviving.addAll(other.surviving);
    alias.addAll(other.alias);
    other.routed.forEach(routed::putIfAbsent);
    severalValues.addAll(other.severalValues);
    foreign.addAll(other.foreign);
    resolvers.addAll(other.resolvers);
    // Consent to a public zone is for the zone that it came with.
    publicAccepted |= other.publicAccepted && zone == null;
    zone = SetOnce.either(zone, other.zone);
    ttl = SetOnce.either(ttl, other.ttl);
    syncLimit = SetOnce.either(syncLimit, other.syncLimit);
    callLimit = SetOnce.either(callLimit, other.callLimit);
    oldTtlLimit = SetOnce.either(oldTtlLimit, other.oldTtlLimit);
    return this;
  }

  /**
   * {@return a port for a recovery, with this zone and all other settings} The recovery sets the
   * records.
   *
   * @throws IllegalStateException if no zone was given, or if a record was given
   */
  public DnsRecords asPort() {
    if (hasRecords()) {
      throw new IllegalStateException(
          "the recovery sets the records of this port: do not set record(…) or etcdRecords(…), nor replace(…)");
    }
    DnsUpdaterBuilder all = withBase();
    all.settings(List.of(), Map.of(), List.of());
    return all.new Port(true, Optional.empty(), Optional.empty(), Masters.UNKNOWN);
  }

  /** Checks the recovery's values as this builder checks a caller's. */
  private final class Port implements PeerRecords {
    private final boolean awaitsCaches;
    private final Optional<Set<String>> peerNames;
    private final Optional<PeersOnly> peersOnly;
    private final Masters masters;

    Port(
        boolean awaitsCaches,
        Optional<Set<String>> peerNames,
        Optional<PeersOnly> peersOnly,
        Masters masters) {
      this.masters = masters;
      this.awaitsCaches = awaitsCaches;
      this.peerNames = peerNames;
      this.peersOnly = peersOnly;
    }

    @Override
    public PeerRecords withPeerNames(Set<String> names) {
      return new Port(awaitsCaches, Optional.of(normalize(names)), peersOnly, masters);
    }

    @Override
    public PeerRecords withMasters(Set<String> staying, Set<String> gone) {
      return new Port(
          awaitsCaches, peerNames, peersOnly, new Masters(normalize(staying), normalize(gone)));
    }

    @Override
    public DnsRecords withoutNewClients(Set<String> serving) {
      return new Port(
          awaitsCaches,
          peerNames,
          Optional.of(new PeersOnly(peerNames, normalize(serving))),
          masters);
    }

    private static Set<String> normalize(Set<String> hosts) {
      return Set.copyOf(hosts.stream().map(MasterIdentity::normalize).toList());
    }

    @Override
    public Optional<DnsRecords> withoutCacheWait() {
      return Optional.of(new Port(false, peerNames, peersOnly, masters));
    }

    @Override
    public DnsUpdater pointing(List<AddressRecord> wanted) {
      return pointing(wanted, List.of());
    }

    @Override
    public DnsUpdater pointing(List<AddressRecord> wanted, List<String> gone) {
      DnsUpdaterBuilder checked = new DnsUpdaterBuilder(route53);
      wanted.forEach(record -> checked.record(record.name(), record.address()));
      return new DnsUpdater(
          route53,
          settings(checked.records, Map.of(), gone, masters).awaitingCaches(awaitsCaches),
          readsOfPorts);
    }

    @Override
    public DnsUpdater replacing(Map<String, String> pairs, List<String> gone) {
      DnsUpdaterBuilder checked = new DnsUpdaterBuilder(route53);
      pairs.forEach(checked::replace);
      return new DnsUpdater(
          route53,
          settings(List.of(), checked.replacements, gone)
              .awaitingCaches(awaitsCaches)
              .limitedTo(peersOnly),
          readsOfPorts);
    }
  }

  /**
   * {@return a step that undoes what a run has changed in this zone; empty if it has changed
   * nothing} The step works as {@link DnsUpdater#undoing} does, but needs no result, so another
   * process can make it.
   *
   * @param run as its journal tells it
   * @throws IllegalStateException unless the zone was given by {@link #zone(String)}, or by a
   *     {@link #zoneNamed name} that fits at most one zone of the run
   */
  public Optional<RecoveryStep<DnsResult>> undoingRun(RunHistory run) {
    DnsUpdaterBuilder all = withBase();
    Optional<String> changed = all.findZoneIn(run);
    DnsUpdater updater =
        new DnsUpdater(route53, all.settings(List.of(), Map.of(), List.of()), new ZoneReads());
    return changed.flatMap(id ->
        Optional.of(DnsBatches.editsOf(run, id))
            .filter(edits -> !edits.isEmpty())
            .map(edits -> updater.undoing(id, edits)));
  }

  /** Route 53 is not asked, because the name may belong to another zone by now. */
  private Optional<String> findZoneIn(RunHistory run) {
    if (zone instanceof ZoneChoice.ById byId) {
      return Optional.of(byId.id());
    }
    if (zone instanceof ZoneChoice.Named named) {
      List<String> ids = DnsBatches.zonesOf(run, named.name());
      if (ids.size() <= 1) {
        return ids.stream().findFirst();
      }
    }
    throw new IllegalStateException("a journal names zones by their ids: give one with zone(…)");
  }

  private DnsSettings settings(
      List<AddressRecord> wanted, Map<String, String> pairs, List<String> gone) {
    return settings(wanted, pairs, gone, Masters.UNKNOWN);
  }

  /** The addresses that a recovery has told its port of. */
  private record Masters(Set<String> surviving, Set<String> lost) {
    static final Masters UNKNOWN = new Masters(Set.of(), Set.of());
  }

  private DnsSettings settings(
      List<AddressRecord> wanted, Map<String, String> pairs, List<String> gone, Masters masters) {
    Set<String> staying = new HashSet<>(surviving);
    staying.addAll(masters.surviving());
    Set<String> searched = new HashSet<>(lost);
    gone.forEach(address -> searched.add(MasterIdentity.normalize(address)));
    Set<String> reused = new HashSet<>(searched);
    // A new host can have the address of a lost one.
    wanted.forEach(record -> searched.remove(record.address()));
    searched.removeAll(pairs.values());
    Optional.ofNullable(etcd).ifPresent(given -> given.members().forEach(searched::remove));
    reused.addAll(masters.lost());
    reused.removeAll(searched);
    return new DnsSettings(
        SettingChecks.given(zone, "no zone was given: name one with zone(…) or privateZone(…)"),
        wanted,
        Optional.ofNullable(etcd),
        lost,
        new LostAddresses(pairs, searched, reused),
        new DnsAccepted(publicAccepted, alias, routed, severalValues, foreign),
        requireNonNullElse(ttl, DEFAULT_TTL),
        new DnsSettings.Limits(
            requireNonNullElse(callLimit, DEFAULT_CALL_LIMIT),
            requireNonNullElse(syncLimit, DEFAULT_LIMIT),
            requireNonNullElse(oldTtlLimit, DEFAULT_LIMIT)),
        List.copyOf(resolvers),
        true,
        Optional.empty(),
        staying);
  }

  private DnsUpdaterBuilder chosen(ZoneChoice choice) {
    zone = SetOnce.value("zone", zone, choice);
    return this;
  }

  @Override
  public String toString() {
    List<String> parts = new ArrayList<>();
    records.forEach(record -> parts.add(record.name() + " to " + record.address()));
    replacements.forEach((old, now) -> parts.add(old + " replaced by " + now));
    lost.forEach(address -> parts.add(address + " lost"));
    if (etcd != null) {
      parts.add("etcd's records in " + etcd.domain());
    }
    return Printable.line(
        "DnsUpdater of "
            + (parts.isEmpty() ? "no records" : String.join(", ", parts))
            + ", not built yet");
  }
}
