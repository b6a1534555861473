package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RecoverySettings.Extra;
import io.clusterrecovery.RecoverySettings.Given;
import io.clusterrecovery.RecoverySettings.Made;
import io.clusterrecovery.RecoverySettings.NewMasters;
import io.clusterrecovery.RecoverySettings.Told;
import io.clusterrecovery.internal.shared.plan.Provisioning;
import io.clusterrecovery.internal.shared.plan.SettlingStep;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the parts of a recovery. Each part can be set once; parts that are not set are left out.
 * Not thread-safe.
 *
 * @param <R> the result of the restore
 */
public final class LostMastersRecoveryBuilder<R> {
  private final String firstStep;
  private final RecoveryStep<R> restore;
  private final List<RecoveryStep<?>> checks = new ArrayList<>();
  private final List<RecoveryStep<?>> releaseLooks = new ArrayList<>();
  private @Nullable BiConsumer<R, RunContext> beforeControllers;
  private final Map<RecoveryPart, Function<Recovered<R>, RecoveryStep<?>>> parts =
      new EnumMap<>(RecoveryPart.class);
  private final Map<RecoveryPart, List<Extra<R>>> extras = new EnumMap<>(RecoveryPart.class);
  private final Map<String, String> intents = new HashMap<>();
  private final Map<String, List<RecoveryPart>> needs = new HashMap<>();
  private @Nullable List<Master> survivors;
  private @Nullable List<Master> lost;
  private @Nullable NewMasters<R> masters;
  private @Nullable RecoveryOrder order;
  private @Nullable DnsRecords dns;
  private @Nullable List<String> names;
  private @Nullable TargetPool balancer;
  private @Nullable RecoveryStep<?> setUp;
  private @Nullable Function<List<Master>, Optional<String>> targetObjection;
  private @Nullable Supplier<String> standing;
  private boolean startsEarly;
  private boolean optionalAddresses;

  LostMastersRecoveryBuilder(String firstStep, RecoveryStep<R> restore) {
    this.firstStep = firstStep;
    this.restore = restore;
  }

  /** Sets the masters that still exist and stay. Quorum is restored on the first one. */
  public LostMastersRecoveryBuilder<R> survivors(Master... survivors) {
    this.survivors = SetOnce.value("survivors", this.survivors, List.of(survivors));
    return this;
  }

  /**
   * Sets a step before the restore, for a recovery without any old master: the step makes a new
   * host the only {@linkplain #survivors survivor}. That host takes the place of the first lost
   * master. The restore is then planned in its turn.
   */
  public LostMastersRecoveryBuilder<R> setUp(RecoveryStep<?> step) {
    this.setUp = SetOnce.value("setUp", this.setUp, step);
    return this;
  }

  /** Sets the masters that are lost for good. */
  public LostMastersRecoveryBuilder<R> lost(Master... lost) {
    this.lost = SetOnce.value("lost", this.lost, List.of(lost));
    return this;
  }

  /** Sets the new masters, if the hosts already exist. The plan shows them with their addresses. */
  public LostMastersRecoveryBuilder<R> masters(Master... masters) {
    return masters(new Given<>(List.of(masters)));
  }

  /**
   * Sets the provisioner that makes the new masters.
   *
   * @param names the names of the new masters, at least one
   */
  public LostMastersRecoveryBuilder<R> masters(Provisioner provisioner, String... names) {
    requireNonNull(provisioner, "provisioner");
    if (names.length == 0) {
      throw new IllegalArgumentException("name at least one new master");
    }
    return masters(new Made<>(new Provisioning(provisioner, List.of(names))));
  }

  /**
   * Sets a step that finds the new masters, such as one that waits for the Machine API. Not
   * possible with {@link RecoveryOrder#ONE_BY_ONE}, which needs their names in advance.
   *
   * @param step builds the step from the result of the restore
   */
  public LostMastersRecoveryBuilder<R> masters(Function<R, RecoveryStep<List<Master>>> step) {
    return masters(new Told<>(requireNonNull(step, "step")));
  }

  /** Sets the order; {@link RecoveryOrder#GROWTH_LAST} by default. */
  public LostMastersRecoveryBuilder<R> order(RecoveryOrder order) {
    this.order = SetOnce.value("order", this.order, order);
    return this;
  }

  /**
   * Submits the DNS changes as soon as quorum is restored and the new addresses are known, and
   * registers the new targets once the controllers are released. If {@code DnsUpdater} finds the
   * records by address, a name with several addresses waits as the targets do. The run waits for
   * DNS before etcd grows. It waits for the load balancer after the fresh backup, unless a step of
   * your own follows {@link RecoveryPart#BALANCER}. A submission that fails or hangs is repeated
   * before that wait, and only then fails the run.
   *
   * <p>With another order than {@link RecoveryOrder#GROWTH_LAST}, the targets wait for the growth,
   * unless you set {@link #delayTargetsIf}. {@link RecoveryOrder#SIDE_BY_SIDE} starts nothing
   * early.
   *
   * <p>This needs {@link DnsRecords#withoutCacheWait} and {@link TargetPool#registeringOnly}. A run
   * that began without this setting resumes in its own order.
   */
  public LostMastersRecoveryBuilder<R> startEarly() {
    startsEarly = true;
    return this;
  }

  /**
   * Sets a look before each {@linkplain #startEarly early} change that sends clients to new
   * masters: the registration of targets, and {@code DnsUpdater}'s replacement of addresses in
   * names that are not etcd's. While the look objects or throws, the change waits, at most until
   * the turn of {@link RecoveryPart#BALANCER}.
   *
   * @param objection gets the new masters, and tells in a sentence why one must get no requests yet
   */
  public LostMastersRecoveryBuilder<R> delayTargetsIf(
      Function<List<Master>, Optional<String>> objection) {
    targetObjection = SetOnce.value("delayTargetsIf", targetObjection, objection);
    return this;
  }

  /**
   * Sets the look whose sentences become the {@link Report#standing()} of a failed run.
   *
   * @param look changes nothing, and ends within seconds
   */
  public LostMastersRecoveryBuilder<R> standing(Supplier<String> look) {
    standing = SetOnce.value("standing", standing, look);
    return this;
  }

  /**
   * Adds a check before the first change, such as a {@link Preflight} of the hosts. If the check
   * refuses, the recovery refuses. Changes in the plan of the check are not made. A resumed run
   * whose restore has succeeded releases the controllers before it refuses.
   */
  public LostMastersRecoveryBuilder<R> check(RecoveryStep<?> look) {
    checks.add(requireNonNull(look, "look"));
    return this;
  }

  /**
   * Adds a look at the restored cluster while its controllers wait. Its notes are shown together
   * with what went back in time, before somebody releases the controllers. Changes in its plan are
   * not made.
   */
  public LostMastersRecoveryBuilder<R> beforeRelease(RecoveryStep<?> look) {
    releaseLooks.add(requireNonNull(look, "look"));
    return this;
  }

  /**
   * Sets the wait for the workers, which the release makes after it has opened the API and before
   * it starts held controllers. Without this setting, the release leaves a task to check the
   * workers.
   *
   * @param wait gets the restore's result, and calls {@code ReleaseCheck.awaitWorkers}, for example
   */
  public LostMastersRecoveryBuilder<R> beforeControllers(BiConsumer<R, RunContext> wait) {
    beforeControllers = SetOnce.value("beforeControllers", beforeControllers, wait);
    return this;
  }

  /** Sets the step that waits for the API and its controllers. */
  public LostMastersRecoveryBuilder<R> api(Function<Recovered<R>, RecoveryStep<?>> step) {
    return part(RecoveryPart.API, step);
  }

  /** Sets the step that removes objects of lost masters that would disturb the new ones. */
  public LostMastersRecoveryBuilder<R> forgetting(Function<Recovered<R>, RecoveryStep<?>> step) {
    return part(RecoveryPart.FORGETTING, step);
  }

  /** Sets the step that approves the certificate requests of the new masters, and no others. */
  public LostMastersRecoveryBuilder<R> approval(Function<Recovered<R>, RecoveryStep<?>> step) {
    return part(RecoveryPart.APPROVAL, step);
  }

  /** Sets the step that waits for the nodes. */
  public LostMastersRecoveryBuilder<R> nodes(Function<Recovered<R>, RecoveryStep<?>> step) {
    return part(RecoveryPart.NODES, step);
  }

  /**
   * Sets the DNS service and the names to correct.
   *
   * @param names one name for each survivor, then one for each new master; so a new master takes
   *     over the name of a lost one. Without names, each new master's address replaces that of a
   *     lost master, in the same order, in all records that have it
   */
  public LostMastersRecoveryBuilder<R> dns(DnsRecords dns, String... names) {
    this.dns = SetOnce.value("dns", this.dns, dns);
    this.names = List.of(names);
    return this;
  }

  /** Sets the load balancer to correct. */
  public LostMastersRecoveryBuilder<R> balancer(TargetPool pool) {
    this.balancer = SetOnce.value("balancer", this.balancer, requireNonNull(pool, "pool"));
    return this;
  }

  /**
   * Makes the steps for DNS and load balancer {@linkplain #optionallyAfter optional}, in a recovery
   * without new hosts. If one of them refuses, the plan has a warning and a task in place of the
   * refusal, and the run tries the step again in its turn.
   */
  public LostMastersRecoveryBuilder<R> optionalDnsAndBalancer() {
    optionalAddresses = true;
    return this;
  }

  /** Sets the step that adds the new masters to etcd. */
  public LostMastersRecoveryBuilder<R> growth(Function<Recovered<R>, RecoveryStep<?>> step) {
    requireNonNull(step, "step");
    return part(
        RecoveryPart.GROWTH, found -> SettlingStep.joining(step.apply(found), found.masters()));
  }

  /**
   * Sets the step that makes operators redeploy the components that depend on etcd's members. If
   * the step fails, the run still takes the fresh snapshot before it fails.
   */
  public LostMastersRecoveryBuilder<R> operators(Function<Recovered<R>, RecoveryStep<?>> step) {
    return part(RecoveryPart.OPERATORS, step);
  }

  /**
   * Sets the step that cleans up after the restore and checks the cluster. The step is {@linkplain
   * #optionallyAfter optional}.
   */
  public LostMastersRecoveryBuilder<R> cleaning(Function<Recovered<R>, RecoveryStep<?>> step) {
    return part(RecoveryPart.CLEANING, step);
  }

  /** Sets the step that takes a fresh snapshot of the recovered etcd. */
  public LostMastersRecoveryBuilder<R> backup(Function<Recovered<R>, RecoveryStep<?>> step) {
    return part(RecoveryPart.BACKUP, step);
  }

  /**
   * Adds your own step.
   *
   * @param part the part before this step, even if that part is left out; with {@link
   *     RecoveryOrder#ONE_BY_ONE}, a step after growth or approval runs once for each new master
   * @param name the step's name
   */
  public LostMastersRecoveryBuilder<R> after(
      RecoveryPart part, String name, Function<Recovered<R>, RecoveryStep<?>> step) {
    return extra(part, new Extra<>(name, requireNonNull(step, "step"), OnFailure.STOP));
  }

  /**
   * Adds a step that the control plane does not need, as {@link #after} does. If the step fails,
   * the run goes on and can succeed: the failure is listed in {@link Report#remaining()}, and a
   * resume repeats the step.
   */
  public LostMastersRecoveryBuilder<R> optionallyAfter(
      RecoveryPart part, String name, Function<Recovered<R>, RecoveryStep<?>> step) {
    return extra(part, new Extra<>(name, requireNonNull(step, "step"), OnFailure.LEAVE_TASK));
  }

  /**
   * Says what a step will do, as {@link Runbook.Builder#describe} does. Has no effect if the step
   * is left out.
   *
   * @param step the name of your own step, or the title of a part
   */
  public LostMastersRecoveryBuilder<R> describe(String step, String intent) {
    intents.put(requireNonNull(step, "step"), requireNonNull(intent, "intent"));
    return this;
  }

  /**
   * Sets the parts that a step needs, besides those that its place implies. By default, a step of
   * your own after operators, cleaning or backup needs {@link RecoveryPart#BALANCER}. If steps need
   * each other, the runbook cannot be built. Has no effect if the step is left out.
   *
   * @param step the name of the step, as the plan shows it
   */
  public LostMastersRecoveryBuilder<R> needs(String step, RecoveryPart... needed) {
    needs.put(requireNonNull(step, "step"), List.of(needed));
    return this;
  }

  private LostMastersRecoveryBuilder<R> extra(RecoveryPart part, Extra<R> extra) {
    extras.computeIfAbsent(part, p -> new ArrayList<>()).add(extra);
    return this;
  }

  /**
   * {@return the recovery} Checks the settings and does no I/O.
   *
   * @throws IllegalStateException if a required setting is missing, or settings contradict each
   *     other
   * @throws IllegalArgumentException if a new master has no valid address, or is to become a node
   *     and cannot have its name
   */
  public LostMastersRecovery<R> build() {
    RecoverySettings<R> settings =
        new RecoverySettings<>(
            firstStep,
            Optional.ofNullable(setUp),
            restore,
            survivors == null ? List.of() : survivors,
            lost == null ? List.of() : lost,
            masters == null ? new Given<>(List.of()) : masters,
            order == null ? RecoveryOrder.GROWTH_LAST : order,
            startsEarly,
            optionalAddresses,
            List.copyOf(checks),
            List.copyOf(releaseLooks),
            Optional.ofNullable(beforeControllers),
            Map.copyOf(parts),
            copyOfExtras(),
            Optional.ofNullable(dns),
            names == null ? List.of() : names,
            Optional.ofNullable(balancer),
            Map.copyOf(intents),
            Map.copyOf(needs),
            Optional.ofNullable(targetObjection),
            Optional.ofNullable(standing));
    RecoveryRules.require(settings);
    return new LostMastersRecovery<>(settings);
  }

  private Map<RecoveryPart, List<Extra<R>>> copyOfExtras() {
    Map<RecoveryPart, List<Extra<R>>> copy = new EnumMap<>(RecoveryPart.class);
    extras.forEach((part, steps) -> copy.put(part, List.copyOf(steps)));
    return copy;
  }

  private LostMastersRecoveryBuilder<R> masters(NewMasters<R> masters) {
    this.masters = SetOnce.value("masters", this.masters, masters);
    return this;
  }

  private LostMastersRecoveryBuilder<R> part(
      RecoveryPart part, Function<Recovered<R>, RecoveryStep<?>> step) {
    requireNonNull(step, "step");
    if (parts.putIfAbsent(part, step) != null) {
      throw new IllegalStateException("'" + part.title() + "' was already set");
    }
    return this;
  }

  @Override
  public String toString() {
    return "recovery from lost masters, not built yet";
  }
}
