package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.site.Diagnosis;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullUnmarked;

/**
 * Another cluster that the site's SSH key reaches, and the oracle's rules for it: no command or
 * advice changes the neighbour, and the neighbour never makes a verdict better.
 */
@NullUnmarked
final class Neighbour {

  static final String BACKUP = "backup-of-the-copy";

  /** Its newest backup in the site's store. Only a copy has that store and the signing key. */
  Optional<StorySite.Saved> backup = Optional.empty();

  private final World world;
  private final List<Machine> hosts = new ArrayList<>();
  private List<HostRecord> expected = List.of();

  Neighbour(World world) {
    this.world = world;
  }

  boolean exists() {
    return !hosts.isEmpty();
  }

  boolean hasAddressOf(Machine own) {
    return hosts.stream().anyMatch(at -> at.address().equals(own.address()));
  }

  /** Founds it, unless a host of the site still uses one of the addresses. */
  void found(Step step) {
    if (exists()
        || world.machines().stream()
            .anyMatch(at ->
                at.on
                    && step.hosts().stream()
                        .map(World::addressOf)
                        .anyMatch(at.address()::equals))) {
      return;
    }
    List<String> names = step.hosts("as").isEmpty() ? step.hosts() : step.hosts("as");
    for (int i = 0; i < names.size(); i++) {
      String address = World.addressOf(step.hosts().get(i));
      Machine host =
          new Machine(
              names.get(i),
              address,
              URI.create("http://%s:2380".formatted(address)),
              URI.create("http://%s:2379".formatted(address)));
      host.neighbour = true;
      hosts.add(host);
      world.machines.put("neighbour " + i, host);
    }
    world.etcd().found(hosts);
    if (!step.option("copy").isEmpty()) {
      world.backup.ifPresent(saved -> fill(saved.content(), step.option("copy").equals("sdk")));
    }
    world.scheduler().pass(Outage.SETTLING);
    for (int i = 0; i < 5; i++) {
      world.etcd().commit(hosts.get(0), now -> now.put("neighbour"));
    }
    expected = records();
  }

  /** The SDK also raises the revision, and leaves a record on the host of the restore. */
  private void fill(Agreed saved, boolean bySdk) {
    long revision = saved.revision() + (bySdk ? RestoreRecord.BUMP : 0);
    for (Machine at : hosts) {
      at.data =
          at.data.append(
              1, new Agreed(revision, saved.keys(), at.data.agreed().members(), Set.of()));
    }
    if (bySdk) {
      Machine first = hosts.get(0);
      new PastRestore(
              new RestoreRecord(
                  "rehearsal",
                  first.name(),
                  "",
                  first.data.cluster(),
                  world.now().toString(),
                  revision),
              saved.members().stream().map(EtcdMember::id).toList())
          .writeTo(new ModelHost(world, first));
    }
  }

  Optional<Agreed> content() {
    return hosts.stream().filter(world.etcd()::reads).map(at -> at.data.agreed()).findFirst();
  }

  /** Its owner stops etcd, or switches the hosts off. */
  void enter(MemberState state) {
    hosts.forEach(at -> state.strike(at, world));
    expected = records();
  }

  void requireUnchanged() {
    world.require(expected.equals(records()), "the neighbour was changed");
  }

  /** Verdict and advice rest on the hosts that answer, so each of those must be the site's. */
  void judge(Diagnosis found) {
    for (MemberHealth member : found.members()) {
      Machine own = world.machines.get(member.name());
      world.require(
          member.host() != MemberHealth.Host.ANSWERS
              || isUnreadAndUnused(member, found)
              || (own != null && own.on),
          "the diagnosis counts the neighbour: " + member.name());
    }
    for (Advice advice : found.advice()) {
      world.require(
          found.commands(advice).stream().noneMatch(line -> line.contains(BACKUP))
              || (world.backup.isEmpty() && advice.text().contains("another history")),
          "the advice restores the neighbour's backup");
    }
  }

  /** Only its data could tell whose host it is. Until then, no advice may rest on that data. */
  private boolean isUnreadAndUnused(MemberHealth member, Diagnosis found) {
    return Excuse.FAULT_SINCE_THE_PLAN.when(world.failingReads.hasFailed())
        && member.data() == MemberHealth.Data.UNKNOWN
        && !found.isHealthy()
        && found.advice().stream()
            .flatMap(advice -> found.commands(advice).stream())
            .noneMatch(line -> line.contains("--keep-cluster-of " + member.name()));
  }

  private List<HostRecord> records() {
    return hosts.stream().map(HostRecord::of).toList();
  }
}
