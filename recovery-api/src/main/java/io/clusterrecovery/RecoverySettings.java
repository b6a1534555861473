package io.clusterrecovery;

import io.clusterrecovery.internal.shared.master.AddressChanges;
import io.clusterrecovery.internal.shared.plan.Provisioning;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of a recovery.
 *
 * @param firstStep the name of the restore's step
 * @param setUp makes a new host the survivor, if no old master is left
 * @param optionalAddresses whether the run can do without the steps for DNS and load balancer
 * @param checks looks of the caller's own before the first change
 * @param releaseLooks looks of the caller's own while controllers wait
 * @param parts how to build those parts that any step can be
 * @param extras further steps, by the part they come after
 * @param names the names of DNS, survivors' first, then new masters'; empty if records are found by
 *     their addresses
 * @param intents the caller's words for what a step will do, by its name
 * @param needs the parts that a step needs besides those of its stage, by its name
 * @param targetObjection tells why new masters must get no requests yet
 * @param standing tells where the cluster stands after a failure
 */
record RecoverySettings<R>(
    String firstStep,
    Optional<RecoveryStep<?>> setUp,
    RecoveryStep<R> restore,
    List<Master> survivors,
    List<Master> lost,
    NewMasters<R> masters,
    RecoveryOrder order,
    boolean startsEarly,
    boolean optionalAddresses,
    List<RecoveryStep<?>> checks,
    List<RecoveryStep<?>> releaseLooks,
    Optional<BiConsumer<R, RunContext>> beforeControllers,
    Map<RecoveryPart, Function<Recovered<R>, RecoveryStep<?>>> parts,
    Map<RecoveryPart, List<Extra<R>>> extras,
    Optional<DnsRecords> dns,
    List<String> names,
    Optional<TargetPool> balancer,
    Map<String, String> intents,
    Map<String, List<RecoveryPart>> needs,
    Optional<Function<List<Master>, Optional<String>>> targetObjection,
    Optional<Supplier<String>> standing) {

  /** A step of the caller's own. */
  record Extra<R>(String name, Function<Recovered<R>, RecoveryStep<?>> step, OnFailure onFailure) {}

  /** Where new masters come from. */
  sealed interface NewMasters<R> {
    /** Their names, as far as they are known beforehand. */
    List<String> names();
  }

  /** They are there. */
  record Given<R>(List<Master> masters) implements NewMasters<R> {
    @Override
    public List<String> names() {
      return masters.stream().map(Master::name).toList();
    }
  }

  /** A provisioner makes them. */
  record Made<R>(Provisioning provisioning) implements NewMasters<R> {
    @Override
    public List<String> names() {
      return provisioning.names();
    }
  }

  /** A step tells who they are. */
  record Told<R>(Function<R, RecoveryStep<List<Master>>> step) implements NewMasters<R> {
    @Override
    public List<String> names() {
      return List.of();
    }
  }

  /** {@return the new masters, if they are there before the run} */
  List<Master> given() {
    return masters instanceof Given<R> given ? given.masters() : List.of();
  }

  /** {@return the parts that a step needs besides those of its stage} */
  List<RecoveryPart> needsOf(String step) {
    boolean late =
        Stream.of(RecoveryPart.OPERATORS, RecoveryPart.CLEANING, RecoveryPart.BACKUP)
            .flatMap(part -> extras.getOrDefault(part, List.of()).stream())
            .anyMatch(extra -> extra.name().equals(step));
    return needs.getOrDefault(step, late ? List.of(RecoveryPart.BALANCER) : List.of());
  }

  boolean hasGivenMasters() {
    return masters instanceof Given<R>;
  }

  boolean hasNewMasters() {
    return !(masters instanceof Given<R> given && given.masters().isEmpty());
  }

  /**
   * {@return a step for the new masters} If they are given, the plan shows its changes beforehand.
   */
  RunbookStep<Boolean> stepFor(
      String name,
      Function<Results, List<Master>> found,
      Function<List<Master>, RecoveryStep<?>> step) {
    if (masters instanceof Given<R> given) {
      RecoveryStep<Boolean> built = RecoveryStepsWriter.done(step.apply(given.masters()));
      return new RunbookStep<>(
          new StepRef<>(name),
          null,
          results -> built,
          optionalAddresses ? OnFailure.LEAVE_TASK : OnFailure.STOP);
    }
    return new RunbookStep<>(
        new StepRef<>(name),
        Set.of(),
        results -> RecoveryStepsWriter.done(step.apply(found.apply(results))));
  }

  /** The step that gives all masters their names, if DNS is corrected. */
  Optional<RecoveryStep<?>> naming(List<Master> masters) {
    return dns.map(port -> naming(port, masters));
  }

  RecoveryStep<?> naming(DnsRecords port, List<Master> masters) {
    if (names.size() > survivors.size() + masters.size()) {
      throw new IllegalStateException(
          "dns(…) has more names than there are masters; these names are left over: "
              + names.subList(survivors.size() + masters.size(), names.size()));
    }
    return pointing(port, masters);
  }

  /** The step that gives those their names who are known so far, if DNS is corrected. */
  Optional<RecoveryStep<?>> pointing(List<Master> masters) {
    return dns.map(port -> pointing(port, masters));
  }

  private RecoveryStep<?> pointing(DnsRecords port, List<Master> masters) {
    AddressChanges changes =
        setUp.isPresent()
            ? new AddressChanges(List.of(), lost, all(masters))
            : new AddressChanges(survivors, lost, masters);
    if (names.isEmpty()) {
      return port.replacing(changes.replacements(), changes.gone());
    }
    List<AddressRecord> records = new ArrayList<>();
    List<Master> all = all(masters);
    if (all.size() > names.size()) {
      throw new IllegalStateException(
          "dns(…) has no name for these masters: " + all.subList(names.size(), all.size()));
    }
    for (int i = 0; i < all.size(); i++) {
      records.add(new AddressRecord(names.get(i), all.get(i).address()));
    }
    return changes.tell(port).pointing(records, changes.gone());
  }

  /**
   * The step that lets the load balancer send to survivors and these masters, if it is wanted. A
   * new master may have the address of a lost one.
   */
  Optional<RecoveryStep<?>> serving(List<Master> masters) {
    return balancer.map(pool -> serving(pool, masters));
  }

  RecoveryStep<?> serving(TargetPool pool, List<Master> masters) {
    List<String> targets = addresses(all(masters));
    List<String> leaving = addresses(lost).stream().filter(a -> !targets.contains(a)).toList();
    return pool.serving(targets, leaving);
  }

  /** {@return all addresses of the survivors} One is new if an empty host became the survivor. */
  Set<String> servingAddresses() {
    return survivors.stream()
        .flatMap(master -> master.addresses().stream())
        .collect(Collectors.toSet());
  }

  /** Whether a task's subject is an address or a DNS name that a master has after the recovery. */
  boolean takesOver(String subject) {
    List<Master> known = all(given());
    return TaskSubject.joinedAt(addresses(known)).contains(subject)
        || names.stream()
            .map(TaskSubject::address)
            .anyMatch(name -> (subject + ".").startsWith(name + "."));
  }

  private List<Master> all(List<Master> masters) {
    List<Master> all = new ArrayList<>(survivors);
    all.addAll(masters);
    return all;
  }

  private static List<String> addresses(List<Master> masters) {
    return masters.stream().map(Master::address).toList();
  }
}
