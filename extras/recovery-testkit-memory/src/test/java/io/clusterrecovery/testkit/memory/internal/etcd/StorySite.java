package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.testkit.memory.internal.aws.ModelZone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * The hosts, the site file and the saved data of a {@link Story}, and the faults that strike them.
 */
@NullUnmarked
final class StorySite {
  /** etcd's content at one time. */
  record Saved(Path file, Instant time, Agreed content) {}

  /**
   * A restore that has come to the start of its data.
   *
   * @param dropped the members of the survivor's old data, and those of the source
   * @param old the data that the survivor had before
   */
  record Restore(
      TypedCommand command,
      Machine survivor,
      int life,
      List<EtcdMember> dropped,
      Optional<Data> old) {
    /** {@return whether the survivor has the record of it} */
    boolean isRecorded() {
      return command
          .run()
          .filter(run -> survivor.files.containsKey(RunFolder.of(run) + "/restore.json"))
          .isPresent();
    }
  }

  final World world;
  final Path folder;
  final Screens screens;

  /** The masters in the site file. */
  final List<Machine> masters = new ArrayList<>();

  /** The faults of hosts so far. A failing read leaves its host as it is, and is none of them. */
  final List<Step> faults = new ArrayList<>();

  /** The keys that faults have destroyed, or accepted plans have given up with their cluster. */
  final Set<String> givenUp = new HashSet<>();

  /** The hosts that a person has called lost for a restore, which has then begun. */
  final Set<Machine> vouched = new HashSet<>();

  /** The addresses that a screen has asked about. The person answers truly. */
  final Set<String> answers = new TreeSet<>();

  /** The commands whose operator's machine is gone, with the journal. */
  final Set<TypedCommand> orphans = new HashSet<>();

  /** A kill can come between the journal's entry and the call. */
  boolean hasBegunDnsChange;

  final List<Restore> restores = new ArrayList<>();

  /** The hosts whose etcd has got another peer URL than its name had before. */
  final Set<Machine> readdressed = new HashSet<>();

  Path snapshot;

  /** The masters that the site file leaves out for now. */
  private final List<Machine> omitted = new ArrayList<>();

  private final Map<Path, Agreed> contents = new HashMap<>();
  private final Outage outage;

  StorySite(World world, List<MemberState> states, Path folder) throws IOException {
    this.world = world;
    this.folder = folder;
    this.screens = new Screens(folder);
    for (int i = 0; i < states.size(); i++) {
      Machine master = world.machine(Character.toString('a' + i));
      master.peerUrl = URI.create("http://etcd-%s.%s:2380".formatted(i, ModelZone.NAME));
      world.zone.point("etcd-" + i, master.address());
      masters.add(master);
    }
    outage = new Outage(world, states, folder);
    snapshot = outage.snapshot;
  }

  ClusterDescription describe(List<Machine> described) {
    ClusterReader reader = ClusterDescription.reader();
    answers.forEach(address -> {
      if (world.at(address).filter(at -> at.neighbour).isPresent()) {
        reader.foreignHost(address);
      } else {
        reader.ownHost(address);
      }
    });
    return new ModelSite(world).describe(described, folder, reader);
  }

  /** A rollback has its run's own site file, whichever namesake the person has preferred since. */
  <T> T withoutNamesakesOf(List<Machine> ofRun, Supplier<T> work) {
    Set<String> all = Set.copyOf(answers);
    answers.removeIf(address ->
        world
            .at(address)
            .filter(at ->
                !at.neighbour
                    && !ofRun.contains(at)
                    && ofRun.stream().anyMatch(own -> own.memberName().equals(at.memberName())))
            .isPresent());
    try {
      return work.get();
    } finally {
      answers.addAll(all);
    }
  }

  /** A new host takes a master's place in the site file when it has that master's record. */
  void updateSiteFile() {
    masters.replaceAll(old -> {
      Machine now = world.at(old.peerUrl().getHost()).filter(at -> !at.neighbour).orElse(old);
      now.peerUrl = old.peerUrl();
      return now;
    });
  }

  /** {@return the letters of these masters} */
  String names(Predicate<Machine> which) {
    return masters.stream().filter(which).map(Machine::name).collect(Collectors.joining());
  }

  /** {@return the first lock on a master that is on} */
  Optional<LockEntry> anyLock() {
    return masters.stream()
        .filter(at -> at.on)
        .flatMap(at -> Stream.ofNullable(at.files.get(LockEntry.FILE)))
        .map(LockEntry::of)
        .findFirst();
  }

  /** {@return one member of each cluster that takes writes} */
  List<Machine> serving() {
    Set<Integer> lives = new HashSet<>();
    return world.machines().stream()
        .filter(at -> world.etcd().reads(at) && lives.add(at.data.life()))
        .toList();
  }

  /** {@return whether a new host has taken this one's place in the site file} */
  boolean isSuperseded(Machine at) {
    return !masters.contains(at) && (vouched.contains(at) || !at.name().equals(at.memberName()));
  }

  /** {@return whether the peer URL of a host is a name in the site's zone that leads to it} */
  boolean hasRecord(Machine at) {
    return world.zone.resolve(at.peerUrl().getHost()).equals(Optional.of(at.address()));
  }

  /** {@return false for a host that the site file leaves out, and that no written data lists} */
  boolean isKnown(Machine at) {
    return !omitted.contains(at)
        || Stream.of(
                masters.stream().filter(StorySite::isReadable).map(one -> one.data.agreed()),
                Stream.of(contentOf(snapshot)),
                world.backup.stream().map(Saved::content))
            .flatMap(contents -> contents)
            .filter(content -> !isBlank(content))
            .flatMap(content -> content.members().stream())
            .anyMatch(member -> member.name().equals(at.memberName()));
  }

  /** {@return the hosts that are on, and whose DNS names an earlier run has given to others} */
  List<Machine> displaced() {
    return world.machines().stream()
        .filter(
            at -> at.on && world.at(at.peerUrl().getHost()).filter(now -> now != at).isPresent())
        .toList();
  }

  /** The person gives these hosts their names back, and puts them into the site file. */
  void returnNames(List<Machine> hosts) {
    hosts.forEach(at ->
        world.zone.point(at.peerUrl().getHost().replace("." + ModelZone.NAME, ""), at.address()));
    updateSiteFile();
  }

  boolean hasWrittenData() {
    return !readableKeys().isEmpty();
  }

  static boolean isBlank(Agreed content) {
    return content.revision() <= 1;
  }

  /** Leaves only these masters in the site file; without names, it has all again. */
  void listOnly(List<String> names) {
    if (!omitted.isEmpty()) {
      masters.addAll(omitted);
      masters.sort(Comparator.comparing(Machine::name));
      omitted.clear();
    }
    if (masters.stream().anyMatch(at -> names.contains(at.name()))) {
      masters.stream().filter(at -> !names.contains(at.name())).forEach(omitted::add);
      masters.removeAll(omitted);
    }
  }

  private void reuseName(Machine old) {
    if (masters.contains(old) && !world.machines.containsKey(World.formerName(old.name()))) {
      Machine fresh = world.reuseName(old);
      masters.set(masters.indexOf(old), fresh);
      readdressed.add(fresh);
    }
  }

  /**
   * A screen can say that the SDK takes the old host of a name for the master, because its peers
   * list it. The person then puts that host back into the site file.
   *
   * @return whether this screen says so
   */
  boolean takeBackNamesake(Object screen) {
    for (Machine listed : List.copyOf(masters)) {
      Machine old = world.machines.get(World.formerName(listed.name()));
      if (old != null
          && screen
              .toString()
              .replaceAll("\\s+", " ")
              .matches(".*also uses [^']*\\(%s\\).*".formatted(old.address()))) {
        takeBack(old, listed);
        return true;
      }
    }
    return false;
  }

  /** The person starts from this host, whose list can have the old host of a name. */
  void describeMembersOf(Machine start) {
    List<Machine> members =
        start.data.agreed().members().stream()
            .flatMap(member -> member.peerUrls().stream())
            .flatMap(url -> world.at(url.getHost()).stream())
            .toList();
    for (Machine listed : List.copyOf(masters)) {
      Machine old = world.machines.get(World.formerName(listed.name()));
      if (old != null && members.contains(old)) {
        takeBack(old, listed);
      }
    }
  }

  /**
   * A member without a name is known only by its URL, so the person gives that back to its host.
   */
  void restoreUrlOfUnstarted(Machine start) {
    for (EtcdMember member : start.data.agreed().members()) {
      URI url = member.peerUrls().get(0);
      masters.stream()
          .filter(at -> !member.started() && at.data == null && readdressed.contains(at))
          .filter(at -> url.getHost().endsWith(ModelZone.NAME) && world.at(url.getHost()).isEmpty())
          .findFirst()
          .ifPresent(at -> {
            world.tell("the person gives %s the URL %s again".formatted(at.name(), url));
            world.zone.point(url.getHost().replace("." + ModelZone.NAME, ""), at.address());
            at.peerUrl = url;
            readdressed.remove(at);
          });
    }
  }

  private void takeBack(Machine old, Machine namesake) {
    world.tell("the person takes %s back into the site file".formatted(old.address()));
    world.swapNames(namesake, old);
    masters.set(masters.indexOf(namesake), old);
  }

  /** The person corrects the site file, and either the DNS record or etcd's settings. */
  private void move(Machine at, boolean keepsUrls) {
    String record = at.peerUrl().getHost().replace("." + ModelZone.NAME, "");
    boolean named = hasRecord(at);
    at.moveTo(world.newAddress());
    if (keepsUrls && named) {
      world.zone.point(record, at.address());
    } else {
      at.advertiseAddress();
      readdressed.add(at);
    }
    at.boot();
  }

  /**
   * The settings of kubeadm's first master list only itself, so without data it founds a cluster.
   * That has the ids of the real one, whose leader can then make it crash.
   */
  private void refound(Machine at, boolean crashes) {
    Data old = at.data;
    MemberState.SELF_FOUNDED.strike(at, world);
    at.enabled = true;
    at.joining = List.of();
    if (crashes && old != null) {
      Agreed alone =
          new Agreed(
              1, new TreeMap<>(), old.agreed().member(old.member()).stream().toList(), Set.of());
      at.data = new Data(old.cluster(), at.data.life(), old.member(), 1, 1, alone);
      MemberState.LOG_DAMAGED.strike(at, world);
    }
  }

  /** {@return whether a host is cut off, or has its port taken} */
  boolean isHindered() {
    return isPartitioned() || world.machines().stream().anyMatch(at -> at.on && at.portTaken);
  }

  boolean isPartitioned() {
    List<Machine> on = world.machines().stream().filter(at -> at.on).toList();
    return on.stream().anyMatch(at -> !on.stream().allMatch(other -> world.connected(at, other)));
  }

  void strike(Step step) {
    synchronized (world) {
      Set<Integer> rivals = new HashSet<>(world.rivals);
      Set<Integer> served = world.etcd().taking();
      Set<String> readable = readableKeys();
      // The SDK is not to blame for a second cluster that a fault brings to life.
      world.rivals.addAll(lives());
      switch (step.verb()) {
        case "write" -> serving().forEach(world::write);
        case "snap" -> snapshot = save().map(Saved::file).orElse(snapshot);
        case "backup" -> world.backup = save().or(() -> world.backup);
        case "neighbour" -> {
          // No earlier plan could foresee this cluster, which may refuse a resume.
          faults.add(step);
          world.neighbour.found(step);
        }
        case "neighbour-backup" ->
            world.neighbour.backup = world.neighbour.content().map(this::save);
        case "neighbour-stop" -> world.neighbour.enter(MemberState.STOPPED);
        case "neighbour-off" -> world.neighbour.enter(MemberState.OFF);
        case "unlock" -> world.machines().forEach(at -> at.files.remove(LockEntry.FILE));
        case "file" -> listOnly(step.hosts());
        case "reuse" -> {
          faults.add(step);
          reuseName(world.machine(step.hosts().get(0)));
        }
        case "route" -> world.routed = true;
        case "oneway" -> world.etcd().oneWay = true;
        case "crash" -> crash(step.hosts());
        case "heal" -> {
          // With its port free, etcd starts there, although the person has called that host lost.
          vouched.stream()
              .filter(at -> at.on && at.portTaken && at.crashes())
              .forEach(at -> faults.add(new Step("start " + at.name())));
          outage.cure();
        }
        case "blind", "drop" -> world.failingReads.begin(step);
        default ->
            step.hosts().stream()
                .filter(name ->
                    world.machines.containsKey(name) || !name.equals(World.formerName(name)))
                .map(world::machine)
                .filter(at -> at.on != step.is("on") && !world.neighbour.hasAddressOf(at))
                .forEach(at -> strike(step, at));
      }
      world.scheduler().pass(Outage.SETTLING);
      Set<Integer> taking = world.etcd().taking();
      taking.stream()
          .filter(life -> taking.size() > 1 && !served.contains(life))
          .forEach(rivals::add);
      world.rivals.retainAll(rivals);
      restores.forEach(past -> requireOldMembersStopped(past, taking));
      readable.removeAll(readableKeys());
      givenUp.addAll(readable);
    }
  }

  private void crash(List<String> hosts) {
    Map<Machine, Data.Lag> before = new LinkedHashMap<>();
    hosts.stream()
        .map(world::machine)
        .filter(at -> at.on && at.data != null && !world.neighbour.hasAddressOf(at))
        .forEach(at -> before.put(at, at.data.stored()));
    serving().forEach(world::write);
    before.forEach((at, stored) -> {
      at.data = at.data.with(stored);
      strike(new Step("off"), at);
    });
  }

  /** Hosts may return at any time, so the restore has to have made them harmless. */
  private void requireOldMembersStopped(Restore past, Set<Integer> taking) {
    List<String> serving =
        world.machines().stream()
            .filter(at -> taking.contains(past.life()) && world.etcd().reads(at))
            .filter(at -> past.dropped().stream().anyMatch(m -> m.id().equals(at.data.member())))
            .filter(
                at -> world.etcd().callees(at).anyMatch(peer -> peer.data.life() == past.life()))
            .filter(at ->
                !Excuse.OLD_ID_GONE.when(
                    past.old().filter(old -> old.cluster().equals(at.data.cluster())).isEmpty()))
            .map(Machine::name)
            .toList();
    world.require(
        serving.isEmpty(), "old members serve within reach of the restored cluster: " + serving);
  }

  private Set<String> readableKeys() {
    return world.machines().stream()
        .flatMap(at -> HostRecord.of(at).readableKeys().stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  private List<Integer> lives() {
    return world.machines().stream()
        .filter(at -> at.data != null)
        .map(at -> at.data.life())
        .toList();
  }

  private void strike(Step step, Machine at) {
    String fault = step.verb();
    faults.add(new Step(fault + " " + at.name()));
    switch (fault) {
      case "off" -> MemberState.OFF.strike(at, world);
      case "on" -> {
        at.on = true;
        at.gone = false;
        at.boot();
      }
      case "boot" -> at.boot();
      case "stop" -> MemberState.STOPPED.strike(at, world);
      case "start" -> at.enabled |= !at.blocked;
      case "cut" -> MemberState.CUT_OFF.strike(at, world);
      case "db", "log" -> {
        if (isReadable(at)) {
          (fault.equals("db") ? MemberState.DATABASE_DAMAGED : MemberState.LOG_DAMAGED)
              .strike(at, world);
        }
      }
      case "wipe" -> {
        MemberState.EMPTY.strike(at, world);
        at.joining = List.of();
      }
      case "move" -> move(at, step.option("urls").isEmpty());
      case "refound" -> refound(at, !step.option("crash").isEmpty());
      case "force" -> {
        if (at.runs && isVoter(at)) {
          MemberState.FORCED.strike(at, world);
        }
      }
      default -> throw new IllegalStateException("there is no step '%s'".formatted(fault));
    }
  }

  /** {@return the sound data that an unfinished restore has moved aside on a host} */
  static Optional<Data> dataAside(Machine at) {
    String folder = at.fencedBy + "/etcd-data-1";
    return at.on
            && at.fenced
            && "SOUND".equals(at.files.get(folder + "/manifest"))
            && !at.files.containsKey(at.fencedBy + "/restore.json")
        ? Optional.ofNullable(at.kept.get(folder))
        : Optional.empty();
  }

  static boolean isReadable(Machine at) {
    return at.data != null && at.condition != MemberHealth.Data.DATABASE_DAMAGED;
  }

  /** {@return whether a host's own data lists it as a voter} */
  static boolean isVoter(Machine at) {
    return at.data != null
        && at.data.agreed().member(at.data.member()).filter(EtcdMember::votes).isPresent();
  }

  Agreed contentOf(Path saved) {
    return contents.computeIfAbsent(saved, file -> world.snapshot(Snapshot.inspect(file).sha256()));
  }

  private Optional<Saved> save() {
    return serving().size() == 1
        ? Optional.of(save(serving().get(0).data.agreed()))
        : Optional.empty();
  }

  private Saved save(Agreed content) {
    try {
      Path file = Files.createTempFile(folder, "saved-", ".db");
      return new Saved(Files.write(file, SnapshotFile.of(content, world)), world.now(), content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
