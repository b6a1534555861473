package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.plan.WaitWatch;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives a wait the diagnosis's verdict on the components that it is for. Changes nothing. For one
 * thread.
 */
public final class ComponentWatch extends WaitWatch {
  /** Earlier ends do not count, since their cause may be gone. */
  private static final int FURTHER_RESTARTS = 2;

  private final List<RemoteHost> hosts;
  private final Optional<String> etcdUnit;
  private final List<Component> components;
  private final Map<String, Integer> leastRestarts = new HashMap<>();

  /** Hosts that do not answer, or on which no crash would end the wait. */
  private final Set<RemoteHost> unwatched = new HashSet<>();

  private ComponentWatch(
      List<RemoteHost> hosts, Optional<String> etcdUnit, Stream<Component> components) {
    this.hosts = hosts;
    this.etcdUnit = etcdUnit;
    this.components = components.toList();
  }

  /**
   * {@return a watch of a wait that needs the Node of each host, or the other parts on any of them}
   */
  public static ComponentWatch of(List<RemoteHost> hosts, Part... parts) {
    return new ComponentWatch(
        hosts, Optional.empty(), Stream.of(parts).flatMap(part -> Component.of(part).stream()));
  }

  /** {@return a watch of the etcd in this unit; without one, of the host's only etcd} */
  public static ComponentWatch ofEtcd(RemoteHost host, Optional<String> unit) {
    return new ComponentWatch(List.of(host), unit, Stream.of(Component.ETCD));
  }

  /** {@return a watch of the components with these usual names of programs, units or containers} */
  public static ComponentWatch ofPrograms(RemoteHost host, String... names) {
    return new ComponentWatch(
        List.of(host),
        Optional.empty(),
        Stream.of(Component.values())
            .filter(one ->
                Stream.of(names)
                    .anyMatch(name -> name.matches("(.*/)?" + one.program() + "(\\.service)?"))));
  }

  /** {@return this watch, for a wait that knows by itself when to give up} */
  public ComponentWatch onlyExplaining() {
    unwatched.addAll(hosts);
    return this;
  }

  @Override
  public Optional<Refusal> findFailure() {
    List<RemoteHost> failing = hosts.stream().filter(this::keepsFailing).toList();
    return failing.size() == hosts.size() || components.contains(Component.KUBELET)
        ? walk(failing).stream()
            .filter(ComponentWatch::isBroken)
            .findFirst()
            .map(ComponentWatch::told)
        : Optional.empty();
  }

  @Override
  public Optional<Refusal> explain() {
    return findVerdict().map(ComponentWatch::told);
  }

  /** {@return evidence and cure, as the end of a sentence that has named the host} */
  public Optional<String> explainInline() {
    return findVerdict()
        .map(one ->
            (String.join(" ", one.link().evidence()) + " " + one.cure())
                .replaceFirst("[. ]+$", ""));
  }

  private Optional<Verdict> findVerdict() {
    return walk(components.isEmpty() ? List.of() : hosts).stream()
        .filter(one -> !one.link().evidence().isEmpty())
        .min(Comparator.comparing(one -> !isBroken(one)));
  }

  private boolean keepsFailing(RemoteHost host) {
    if (components.isEmpty() || unwatched.contains(host)) {
      return false;
    }
    // The wrapped pods of an operator end by design until their turn has come.
    Optional<Boolean> failing =
        look(
            host,
            survey ->
                components.stream()
                    .map(survey::of)
                    .filter(one -> one.unit().isPresent() || one.startsDirectly())
                    .flatMap(one -> withSupervisor(one, survey))
                    .map(one -> keepsFailing(host, survey, one))
                    .reduce(Boolean::logicalOr));
    if (failing.isEmpty()) {
      unwatched.add(host);
    }
    return failing.orElse(false);
  }

  private boolean keepsFailing(RemoteHost host, HostSurvey survey, Installation installed) {
    if (installed.runs() && !installed.hasStartedAfter(survey.now().minus(StageRules.STEADY))) {
      return false;
    }
    RecentRuns runs = RecentRuns.read(host, installed, survey.of(Component.KUBELET).started());
    int least =
        leastRestarts.merge(host.name() + "/" + installed.name(), runs.restarts(), Math::min);
    boolean givenUp =
        installed
            .unit()
            .filter(unit -> !unit.hasJob() && (unit.hasFailed() || runs.skipped().isPresent()))
            .isPresent();
    // A run that has just begun may be the one that stays up.
    int further = installed.runs() ? 2 * FURTHER_RESTARTS : FURTHER_RESTARTS;
    return givenUp
        || (runs.restarts() >= least + further && StageRules.hasCrashed(installed, runs));
  }

  private static Stream<Installation> withSupervisor(Installation one, HostSurvey survey) {
    return one.pod().isPresent() && !one.runs()
        ? Stream.of(one, survey.of(Component.KUBELET))
        : Stream.of(one);
  }

  private List<Verdict> walk(List<RemoteHost> some) {
    return Concurrently.map(
            some, host -> look(host, survey -> Optional.of(walk(host, survey))).orElse(List.of()))
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  /**
   * A component without a definition may be held back, or be of a platform that the SDK does not
   * know.
   */
  private List<Verdict> walk(RemoteHost host, HostSurvey survey) {
    return new HostWalk(labelOf(host), host, survey, List.of())
        .explain(
            components.stream()
                .filter(one -> !(survey.of(one).definition() instanceof Definition.Absent))
                .toList());
  }

  private <T> Optional<T> look(RemoteHost host, Function<HostSurvey, Optional<T>> question) {
    return Reading.find(() ->
            QuickObservation.run(
                () -> question.apply(HostSurvey.read(host, etcdUnit).withAnyEtcd())))
        .orNote("what holds the start on %s up".formatted(labelOf(host)));
  }

  private static boolean isBroken(Verdict verdict) {
    return verdict.link().state().isBroken() && !verdict.link().evidence().isEmpty();
  }

  private static Refusal told(Verdict verdict) {
    String host = verdict.link().host();
    String command =
        verdict.command().isEmpty()
            ? ""
            : " The command is '%s'.".formatted(String.join(" ", verdict.command()));
    return new Refusal(
        Code.VERIFICATION_FAILED,
        "On %s: %s".formatted(host, String.join(" ", verdict.link().evidence())),
        verdict.cure().isEmpty()
            ? "If it is only slow, run the step again with more time. 'recover diagnose' looks at all parts."
            : "On %s: %s%s".formatted(host, verdict.cure(), command));
  }
}
