package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ProvenOrigin;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import io.clusterrecovery.site.RestoreWithDns;
import io.clusterrecovery.testkit.memory.internal.aws.ModelZone;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * A command that somebody has typed, with all that {@code recover} stores to resume it.
 *
 * @param masters those of the site file at that time
 * @param snapshot the file for a restore that takes one
 * @param advised the remedy, if a diagnosis has made it
 */
@NullUnmarked
record TypedCommand(
    Step step,
    List<Machine> masters,
    Path snapshot,
    Optional<Supplier<Remedy>> advised,
    Path journal) {
  static TypedCommand of(Step step, StorySite site, Optional<Supplier<Remedy>> advised) {
    return new TypedCommand(
        step,
        List.copyOf(site.masters),
        step.option("from").equals("backup")
            ? site.world.backup.map(StorySite.Saved::file).orElse(site.snapshot)
            : site.snapshot,
        advised,
        newJournal(site));
  }

  /**
   * {@return whether the arguments fit the site file} Wrong usage is the one error without a code.
   */
  boolean isWellFormed() {
    List<String> names = masters.stream().map(Machine::name).toList();
    List<String> gone = step.restores() ? step.hosts("lost") : step.hosts();
    if (isSingleCall() && !step.restores()) {
      return names.contains(step.option("through"))
          && !step.hosts().contains(step.option("through"));
    }
    return Stream.of(step.hosts(), gone, step.hosts("keep")).allMatch(names::containsAll)
        && Collections.disjoint(step.hosts(), step.hosts("lost"))
        && Collections.disjoint(gone, step.hosts("keep"))
        && Collections.disjoint(names, step.hosts("new"))
        && (step.is("discard") || !gone.containsAll(names));
  }

  /** {@return the same command, typed anew} The person has not corrected the site file yet. */
  TypedCommand again(Step typed, StorySite site) {
    String text = step.withoutFault().text().replaceAll(" (by|locks)=\\w+", "");
    return new TypedCommand(
        new Step(text + typed.withoutFault().text().replaceFirst("\\w+", "")),
        masters,
        snapshot,
        advised,
        newJournal(site));
  }

  private static Path newJournal(StorySite site) {
    return site.folder.resolve("journal-" + site.world.told().size());
  }

  /** {@return whether a program calls one operation, without a description of the site} */
  boolean isSingleCall() {
    return !step.option("call").isEmpty();
  }

  /** {@return the hosts to which the person has given a login} */
  List<Machine> givenHosts() {
    if (followsReadme()) {
      return masters.stream()
          .filter(
              at -> at.name().equals(step.option("through")) || step.hosts().contains(at.name()))
          .toList();
    }
    return masters.stream()
        .filter(
            at -> !step.option("call").equals("names") || !step.hosts("lost").contains(at.name()))
        .toList();
  }

  private boolean followsReadme() {
    return step.option("call").equals("readme");
  }

  /** {@return the content of the snapshot, if the command restores one} */
  Optional<Agreed> source(StorySite site) {
    return step.is("restore", "rewind") ? Optional.of(site.contentOf(snapshot)) : Optional.empty();
  }

  List<EtcdMember> sourceMembers(StorySite site) {
    return source(site).map(Agreed::members).orElse(List.of());
  }

  Optional<RunId> run() {
    return Files.exists(journal) ? RunHistory.read(journal).run() : Optional.empty();
  }

  /** {@return whether this run has set the fence with this folder} */
  boolean owns(String fence) {
    return run().filter(id -> fence.endsWith(id.value())).isPresent();
  }

  /** {@return whether this run or its rollback has the lock of a host} */
  boolean locks(Machine at) {
    return Optional.ofNullable(at.files.get(LockEntry.FILE))
        .map(text -> LockEntry.of(text).journal())
        .map(Path::of)
        .filter(List.of(journal, undoJournal())::contains)
        .isPresent();
  }

  /** {@return whether the person has chosen between two clusters, by name or by an advice} */
  boolean isChoice() {
    return !step.hosts("keep").isEmpty() || !step.option("chosen").isEmpty();
  }

  private Path undoJournal() {
    return Path.of(journal + "-undo");
  }

  Runbook.Builder runbook(StorySite site) {
    Runbook.Builder book = isSingleCall() ? singleCall(site) : remedy(site).runbook(journal);
    if (!step.option("by").isEmpty()) {
      book.owner(step.option("by"));
    }
    if (step.option("locks").equals("take") && run().isEmpty()) {
      site.anyLock().map(LockEntry::owner).ifPresent(book::takeOver);
    }
    return book;
  }

  Runbook.Builder rollback(StorySite site) {
    Runbook.Builder book = Runbook.named("roll back").journal(undoJournal()).undoing(journal);
    QuorumRestorer restorer =
        isSingleCall()
            ? restorer(site)
            : site.withoutNamesakesOf(masters, () -> remedy(site)).restorer().orElseThrow();
    book.step("roll back", restorer.undoingRun(run().orElseThrow()));
    return book;
  }

  /** A colleague has only the site file and the run's id. */
  Runbook.Builder rollbackElsewhere(StorySite site, String owner) {
    Runbook.Builder book = Runbook.named("roll back").owner(owner);
    book.step(
        "roll back",
        ClusterOperations.of(site.describe(site.masters)).rollingBack(run().orElseThrow()));
    return book;
  }

  private Runbook.Builder singleCall(StorySite site) {
    Runbook.Builder book = Runbook.named("call").journal(journal);
    if (step.restores()) {
      book.step("restore quorum", restorer(site));
    } else {
      book.step("grow etcd", expander(site.world));
    }
    return book;
  }

  private QuorumRestorer restorer(StorySite site) {
    World world = site.world;
    String survivor = step.hosts().get(0);
    QuorumRestorerBuilder restorer =
        Operator.restorer(world, new ModelPlatform(world), survivor)
            .lost(step.hosts("lost").toArray(String[]::new));
    for (Machine at : givenHosts()) {
      if (step.hosts("lost").contains(at.name())) {
        restorer.lostHost(at.name(), world.host(at.name()));
      } else if (!at.name().equals(survivor)) {
        restorer.memberHost(at.name(), world.host(at.name()));
      }
    }
    step.hosts("keep").forEach(restorer::keepClusterOf);
    step.hosts("unchecked").forEach(restorer::acceptUncheckedHost);
    setSource(restorer, site);
    return restorer.build();
  }

  private MemberExpander expander(World world) {
    String through = step.option("through");
    EtcdCluster etcd =
        followsReadme()
            ? EtcdCluster.at(world.machine(through).clientUrl())
                .through(world.host(through))
                .build()
            : Operator.etcd(world, through);
    MemberExpander.Builder expander = MemberExpander.on(etcd).starter(new ModelPlatform(world));
    givenHosts().stream()
        .map(Machine::name)
        .filter(name -> !followsReadme() && !step.hosts().contains(name))
        .forEach(name -> expander.hostOf(name, world.host(name)));
    step.hosts("keep").forEach(expander::keepClusterOf);
    for (String name : step.hosts()) {
      if (step.is("replace")) {
        expander.replace(name, name, world.machine(name).peerUrl(), world.host(name));
      } else {
        expander.add(name, world.machine(name).peerUrl(), world.host(name));
      }
    }
    return expander.build();
  }

  private Remedy remedy(StorySite site) {
    return advised
        .map(Supplier::get)
        .orElseGet(() -> step.restores() ? restore(site) : change(site));
  }

  private Remedy restore(StorySite site) {
    Master[] fresh =
        step.hosts("new").stream()
            .map(name -> new Master(name, site.world.machine(name).address()))
            .toArray(Master[]::new);
    ClusterRestore restore =
        ClusterRestore.of(site.describe(masters))
            .survivor(step.hosts().get(0))
            .lost(step.hosts("lost").toArray(String[]::new))
            .former(step.hosts("former").toArray(String[]::new))
            .masters(fresh)
            .restoring(restorer -> setSource(restorer, site));
    step.hosts("keep").forEach(restore::keepClusterOf);
    if (isFromFile()) {
      restore.fromSnapshot(snapshot);
    }
    return fresh.length == 0
        ? restore.build()
        : RestoreWithDns.build(restore, DnsUpdater.on(site.world.zone).zone(ModelZone.ID).asPort());
  }

  private void setSource(QuorumRestorerBuilder restorer, StorySite site) {
    if (!step.is("own") && site.readdressed.contains(site.world.machine(step.hosts().get(0)))) {
      restorer.acceptNewPeerUrl();
    }
    restorer.oldMembersWatch(Duration.ofMillis(1));
    switch (step.verb()) {
      case "own" -> restorer.fromOwnData();
      case "copy" -> restorer.fromDatabaseCopy();
      case "rewind" -> restorer.fromSnapshot(snapshot).rewind();
      default -> (isFromFile() ? restorer : restorer.from(this::open)).acceptMemberListOfSnapshot();
    }
  }

  /** As in {@code recover}, the search for masters gets a plain snapshot too. */
  private boolean isFromFile() {
    return step.is("restore") && step.option("from").isEmpty() && !isSingleCall();
  }

  /** A backup in the store is signed, as a real one is. */
  private Path open(RunContext run, Plan.Builder plan) {
    if (step.option("from").equals("backup")) {
      plan.add(new ProvenOrigin());
    }
    return snapshot;
  }

  private Remedy change(StorySite site) {
    if (step.is("discard")) {
      return Remedy.discarding(
          site.describe(masters),
          step.hosts(),
          step.hosts("keep").stream().findFirst(),
          Optional.of(snapshot));
    }
    MasterChange change = MasterChange.of(site.describe(masters));
    step.hosts("keep").forEach(change::keepClusterOf);
    for (String name : step.hosts()) {
      switch (step.verb()) {
        case "add" -> change.add(name);
        case "remove" -> change.remove(name);
        default -> change.replace(name);
      }
    }
    return change.build();
  }
}
