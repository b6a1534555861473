package io.clusterrecovery;

import io.clusterrecovery.StagedSteps.Staged;
import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.net.PeerRecords;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Splits the steps for DNS and load balancer into a {@link Submission} and a step that waits.
 *
 * @param masters gives the new masters, once they are known
 */
record CloudSteps(RecoverySettings<?> recovery, Function<Results, List<Master>> masters) {
  static final String DNS_WAIT = "wait for DNS";
  static final String CLIENT_DNS = "correct DNS for clients";
  static final String CLIENT_DNS_WAIT = "wait for the clients' DNS";
  static final String REGISTRATION = "register the new targets";

  /** The steps that a split adds. */
  static final Map<String, String> INTENTS =
      Map.of(
          DNS_WAIT,
          "wait until resolvers have forgotten the old addresses, and change nothing",
          CLIENT_DNS,
          "add the new masters to the records that are not etcd's, such as the API's",
          CLIENT_DNS_WAIT,
          "wait until clients get the new addresses, and change nothing",
          REGISTRATION,
          "add the new masters to the load balancer");

  private static final String DNS = RecoveryPart.DNS.title();
  private static final String BALANCER = RecoveryPart.BALANCER.title();

  /**
   * {@return whether the load balancer's step can come last} Not if new masters get no requests
   * before that step, or if the caller's own steps rely on its place.
   */
  boolean canBalancerWait(Collection<String> wanted) {
    return !recovery.extras().containsKey(RecoveryPart.BALANCER)
        && (recovery.optionalAddresses()
            || (recovery.balancer().isEmpty() && findPeerRecords(wanted).isPresent())
            || (recovery.hasNewMasters() && registering().isPresent()));
  }

  /**
   * {@return the steps, split where the adapters allow that}
   *
   * @param wanted has the names of the steps that may be added
   */
  List<Staged> split(List<Staged> whole, Collection<String> wanted) {
    // A step of the caller's own can have one of the added names.
    if (!recovery.hasNewMasters()
        || whole.stream().anyMatch(one -> INTENTS.containsKey(one.name()))) {
      return whole;
    }
    Optional<DnsRecords> dns = recovery.dns().flatMap(DnsRecords::withoutCacheWait);
    Optional<TargetPool> pool = registering();
    List<Staged> steps = new ArrayList<>();
    for (Staged one : whole) {
      if (one.name().equals(DNS) && dns.isPresent() && wanted.contains(DNS_WAIT)) {
        steps.addAll(
            findPeerRecords(wanted)
                .map(records -> splitDnsForClients(one.step(), records, dns.get()))
                .orElseGet(() -> splitDns(one.step(), dns.get())));
      } else if (one.name().equals(BALANCER) && pool.isPresent() && wanted.contains(REGISTRATION)) {
        steps.addAll(splitBalancer(one.step(), pool.get()));
      } else {
        steps.add(one);
      }
    }
    return steps;
  }

  private Optional<TargetPool> registering() {
    return recovery.balancer().flatMap(TargetPool::registeringOnly);
  }

  /** Records that are given by name are the masters' own, so only a replacement has two parts. */
  private Optional<PeerRecords> findPeerRecords(Collection<String> wanted) {
    return recovery.hasNewMasters() && recovery.names().isEmpty() && wanted.contains(CLIENT_DNS)
        ? recovery.dns().filter(PeerRecords.class::isInstance).map(PeerRecords.class::cast)
        : Optional.empty();
  }

  private List<Staged> splitDns(RunbookStep<?> whole, DnsRecords changing) {
    // Any of these records may be a name of the API too.
    Submission terms =
        new Submission(
            results -> findWayPastHold(recovery, results), Set.of(RecoveryPart.API.title()));
    return List.of(
        new Staged(Stage.SUBMIT_DNS, naming(changing).submitting(terms)),
        new Staged(Stage.DNS, waitingFor(DNS_WAIT, whole).continuing(DNS)));
  }

  private <R> Optional<String> findWayPastHold(RecoverySettings<R> settings, Results results) {
    List<Master> fresh =
        masters.apply(results).stream()
            .filter(master -> !settings.servingAddresses().contains(master.address()))
            .toList();
    return settings.restore() instanceof PausableRestore<R> restore
        ? restore.findWayPastHold(results.get(new StepRef<R>(settings.firstStep())), fresh)
        : Optional.empty();
  }

  /**
   * A name of the API sends clients to a host as a load balancer does, so it waits as a target
   * does. All four steps share their stored values. So the growth also waits for the clients'
   * names, if those are submitted by then: kubeadm joins through one.
   */
  private List<Staged> splitDnsForClients(
      RunbookStep<?> whole, PeerRecords records, DnsRecords changing) {
    DnsRecords peers = records.withoutNewClients(recovery.servingAddresses());
    List<Staged> steps =
        new ArrayList<>(splitDns(naming(peers), peers.withoutCacheWait().orElseThrow()));
    // Most zones have only etcd's names, and then these two steps would just lengthen the screen.
    Submission terms = forClients(DNS_WAIT).hidingIfIdle(CLIENT_DNS, CLIENT_DNS_WAIT);
    RunbookStep<?> change =
        recovery.stepFor(
            CLIENT_DNS,
            masters,
            all -> markingIfIdle(withoutWarnings(recovery.naming(changing, all)), terms));
    steps.add(new Staged(Stage.REGISTER_TARGETS, change.submitting(terms).continuing(DNS)));
    steps.add(
        new Staged(Stage.BALANCER, waitingFor(CLIENT_DNS_WAIT, whole).continuing(CLIENT_DNS)));
    return steps;
  }

  private List<Staged> splitBalancer(RunbookStep<?> whole, TargetPool registering) {
    RunbookStep<?> change =
        recovery.stepFor(REGISTRATION, masters, all -> recovery.serving(registering, all));
    return List.of(
        new Staged(Stage.REGISTER_TARGETS, change.submitting(forClients())),
        new Staged(Stage.BALANCER, whole.continuing(REGISTRATION)));
  }

  /**
   * {@return the terms on which clients are sent to new masters} A kubelet cannot report through an
   * internal network load balancer whose only target is its own host ("Troubleshoot your Network
   * Load Balancer" in AWS's manual). So the nodes may need new targets.
   */
  private Submission forClients(String... alsoUsefulFor) {
    Set<String> usefulFor = new HashSet<>(List.of(alsoUsefulFor));
    usefulFor.addAll(List.of(RecoveryPart.NODES.title(), RecoveryPart.OPERATORS.title()));
    return new Submission(
        results -> recovery.targetObjection().flatMap(look -> look.apply(masters.apply(results))),
        usefulFor);
  }

  private RunbookStep<?> naming(DnsRecords port) {
    return recovery.stepFor(DNS, masters, all -> recovery.naming(port, all));
  }

  private static RunbookStep<Boolean> waitingFor(String step, RunbookStep<?> whole) {
    return new RunbookStep<>(
        new StepRef<>(step),
        Set.of(),
        results ->
            withoutWarnings(waiting(RecoveryStepsWriter.done(whole.build().apply(results)))));
  }

  /** The step reads the records again. A change now would be one that nobody has accepted. */
  private static RecoveryStep<Boolean> waiting(RecoveryStep<Boolean> whole) {
    return new ForwardingStep<>(
        whole,
        run -> {
          Prepared<Boolean> rest = whole.prepare(run);
          if (!rest.plan().changes().isEmpty()) {
            throw Refusals.refused(
                Code.CONCURRENT_CHANGE,
                "Somebody else has changed DNS since this run corrected it. These changes are needed again: %s."
                    .formatted(FailureLines.listed(rest.plan().changes())),
                "Find out who else writes these records, and stop that. Then resume the run.");
          }
          return rest;
        });
  }

  private static <R> RecoveryStep<R> markingIfIdle(RecoveryStep<R> step, Submission terms) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> own = step.prepare(run);
          return new Prepared<>(terms.markIfIdle(own.plan()), own.act());
        });
  }

  /** The first step has warned. Now, a replaced address would be reported as not found. */
  private static <R> RecoveryStep<R> withoutWarnings(RecoveryStep<R> step) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> rest = step.prepare(run);
          List<Fact> facts =
              rest.plan().facts().stream()
                  .filter(fact -> !fact.name().equals(FactNames.WARNING))
                  .toList();
          return new Prepared<>(Plans.withFacts(rest.plan(), facts), rest.act());
        });
  }
}
