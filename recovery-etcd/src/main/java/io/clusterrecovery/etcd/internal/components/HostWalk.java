package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.client.PeerConnection;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Walks the chain on one host, from the runtime up. A part with a proof and a steady process costs
 * no further look, and neither does one that waits for a more basic part. Changes nothing.
 */
public final class HostWalk {

  private final String name;
  private final RemoteHost host;
  private final HostSurvey survey;
  private final SettingsTrial trial;
  private final Map<Part, Link> proofs = new EnumMap<>(Part.class);
  private final Map<Part, Verdict> verdicts = new EnumMap<>(Part.class);

  /** Takes the results of the probes of etcd and Kubernetes; a part without one is not demanded. */
  public HostWalk(String name, RemoteHost host, HostSurvey survey, List<Link> proofs) {
    this(name, host, survey, proofs, AddressTrial.alone(name, host));
  }

  /** Likewise, with a view of the other masters. */
  public HostWalk(
      String name, RemoteHost host, HostSurvey survey, List<Link> proofs, AddressTrial network) {
    this.name = name;
    this.host = host;
    this.survey = survey;
    this.trial = new SettingsTrial(name, host, survey, network);
    proofs.forEach(proof -> this.proofs.put(proof.part(), proof));
  }

  /**
   * {@return a verdict for each part that the site has}
   *
   * @param quorum whether any member of etcd serves
   * @param etcdExplained whether its data or its peers already explain the state of the host's etcd
   */
  public List<Verdict> walk(boolean quorum, boolean etcdExplained) {
    add(Verdict.of(link(Part.HOST, State.PROVEN)));
    if (needsKubelet()) {
      walkKubelet();
    }
    boolean ofClient = hasUnusableEtcdClient();
    proof(Part.ETCD)
        .ifPresent(proof ->
            add(
                etcdExplained || ofClient
                    ? Verdict.of(proof)
                    : judge(Component.ETCD, proof, Optional.empty())));
    proof(Part.API_SERVER)
        .ifPresent(proof ->
            walkKubernetes(
                proof,
                ofClient
                    ? Optional.empty()
                    : lacking(Part.ETCD)
                        .or(() -> quorum ? Optional.empty() : Optional.of(State.WAITING))));
    List.copyOf(verdicts.values()).forEach(this::blameRuntime);
    return List.copyOf(verdicts.values());
  }

  /** {@return the verdicts on components that nobody has probed, and on their supervisors} */
  List<Verdict> explain(List<Component> components) {
    if (components.stream()
        .anyMatch(one -> one == Component.KUBELET || survey.of(one).pod().isPresent())) {
      walkKubelet();
    }
    for (Component one : components) {
      add(
          judge(
              one,
              link(one == Component.KUBELET ? Part.NODE : one.part, State.UNKNOWN),
              Optional.empty()));
    }
    List.copyOf(verdicts.values()).forEach(this::blameRuntime);
    return List.copyOf(verdicts.values());
  }

  /** The SDK asks etcd with the API server's files, so their faults say nothing about etcd. */
  private boolean hasUnusableEtcdClient() {
    return proof(Part.ETCD).filter(etcd -> etcd.state() == State.UNKNOWN).isPresent()
        && proof(Part.API_SERVER).filter(api -> !api.isProven()).isPresent()
        && !trial.tryOut(Component.API_SERVER, false).mismatches().isEmpty();
  }

  /** A sandbox is the runtime's work, whichever pod it is for. */
  private void blameRuntime(Verdict pod) {
    Optional<String> words =
        pod.link().evidence().stream()
            .filter(line -> line.contains("CreatePodSandboxError"))
            .findFirst();
    if (words.isPresent()
        && pod.link().state() == State.NOT_STARTED
        && verdicts.containsKey(Part.RUNTIME)) {
      add(
          RuntimeFaults.read(name, host, survey)
              .withoutSandbox(words.get(), trial.settingsOf(Component.KUBELET)));
      add(Verdict.of(link(pod.link().part(), State.WAITING)));
    }
  }

  private boolean needsKubelet() {
    return survey.of(Component.ETCD).pod().isPresent()
        || (proofs.containsKey(Part.API_SERVER)
            && (survey.hasKubernetesPods()
                || survey.of(Component.KUBELET).isUsed()
                || hasObject(Part.NODE)));
  }

  /** {@return whether Kubernetes has the part's Node or lease} */
  private boolean hasObject(Part part) {
    return proof(part)
        .filter(proof -> proof.isProven() || proof.state() == State.NOT_READY)
        .isPresent();
  }

  private void walkKubelet() {
    Verdict kubelet = judge(Component.KUBELET, link(Part.KUBELET, State.PROVEN), Optional.empty());
    String words = String.join(" ", kubelet.link().evidence());
    Installation runtime = survey.of(Component.RUNTIME);
    // A kubelet that works may have a runtime that the SDK does not know.
    boolean other = !runtime.isUsed() && kubelet.link().isProven() && usesAnotherRuntime(runtime);
    if (runtime.definition() instanceof Definition.Absent
        ? words.contains("containerd.sock")
        : !other) {
      // gRPC's answer if the runtime's socket lacks the service (pkg/kubelet/cri/remote).
      add(
          runtime.runs() && words.contains("unknown service runtime.")
              ? RuntimeFaults.read(name, host, survey).withoutCri(kubelet.link())
              : judge(Component.RUNTIME, link(Part.RUNTIME, State.PROVEN), Optional.empty()));
    }
    add(lacking(Part.RUNTIME).map(state -> Verdict.of(link(Part.KUBELET, state))).orElse(kubelet));
  }

  /** A runtime that is not enabled may still be the kubelet's, whose unit then starts it. */
  private boolean usesAnotherRuntime(Installation runtime) {
    return trial
        .settingsOf(Component.KUBELET)
        .flatMap(settings -> settings.find("container-runtime-endpoint"))
        .filter(socket -> !HostSurvey.isSocketOf(socket, runtime.name()))
        .isPresent();
  }

  /**
   * A proxy on the API server's port answers for another master, and keeps this one from starting.
   */
  private boolean isAnsweredByAnother(Link api) {
    Installation own = survey.of(Component.API_SERVER);
    return api.isProven()
        && own.pod().isPresent()
        && !own.runs()
        && RecentRuns.read(host, own, Optional.empty())
            .lastWords()
            .contains("address already in use");
  }

  private void walkKubernetes(Link answer, Optional<State> withoutEtcd) {
    boolean foreign = isAnsweredByAnother(answer);
    Link api = foreign ? link(Part.API_SERVER, State.NOT_READY) : answer;
    add(StaleCaches.isStale(api) ? Verdict.of(api) : judge(Component.API_SERVER, api, withoutEtcd));
    Optional<State> withoutApi = lacking(Part.API_SERVER);
    proof(Part.ENDPOINT).filter(any -> !foreign).map(Verdict::of).ifPresent(this::add);
    for (Component component : List.of(Component.CONTROLLER_MANAGER, Component.SCHEDULER)) {
      // The clients of a stale cache renew their leases, and see no work.
      Link lease =
          StaleCaches.isStale(api)
              ? link(component.part, State.UNKNOWN)
              : proof(component.part).orElse(link(component.part, State.UNKNOWN));
      boolean missed =
          lease.state() == State.NOT_READY
              || lease.renewed().isPresent()
              || (survey.hasKubernetesPods() && hasObject(component.part));
      if (survey.of(component).isUsed() || missed) {
        add(
            judge(
                component,
                withoutApi.isEmpty() ? leaseOrHealth(component, lease) : lease,
                withoutApi));
      }
    }
    boolean registers =
        survey
            .of(Component.KUBELET)
            .definition()
            .start()
            .filter(start -> start.flags().containsKey("kubeconfig"))
            .isPresent();
    if (verdicts.containsKey(Part.KUBELET) && (registers || hasObject(Part.NODE))) {
      add(
          lacking(Part.KUBELET)
              .or(() -> withoutApi)
              .map(state -> Verdict.of(link(Part.NODE, state)))
              .orElseGet(() ->
                  judge(
                      Component.KUBELET,
                      proof(Part.NODE).orElse(link(Part.NODE, State.UNKNOWN)),
                      Optional.empty())));
    }
  }

  /** Without leader election under the usual lease, the component's own {@code /healthz} counts. */
  private Link leaseOrHealth(Component component, Link lease) {
    if (StageRules.proves(lease, survey.of(component)) || !survey.of(component).runs()) {
      return lease;
    }
    return trial
        .settingsOf(component)
        .filter(settings -> !usesUsualLease(component, settings))
        .map(settings -> askHealth(component, settings))
        .map(health ->
            health.isProven() && isCutOff(component)
                ? link(component.part, State.NOT_READY)
                : health)
        .orElse(lease);
  }

  /** {@code /healthz} also answers while the component cannot use the API. */
  private boolean isCutOff(Component component) {
    return LogErrors.missesApi(
        RecentRuns.read(host, survey.of(component), Optional.empty()).log(), survey.now());
  }

  private static boolean usesUsualLease(Component component, ProgramSettings settings) {
    return settings
            .find("leader-elect")
            .filter(one -> one.value().equalsIgnoreCase("false"))
            .isEmpty()
        && settings
            .find("leader-elect-resource-name", "resourceName")
            .filter(one -> !one.value().equals(component.program()))
            .isEmpty();
  }

  /** The port's certificate is self-signed by default, and the request has no credentials. */
  private Link askHealth(Component component, ProgramSettings settings) {
    String address =
        settings
            .find("bind-address")
            .map(ProgramSetting::value)
            .filter(
                value -> IpAddresses.parse(value).filter(ip -> !ip.isAnyLocalAddress()).isPresent())
            .orElse("127.0.0.1");
    URI url =
        URI.create(
            "https://%s:%s/healthz"
                .formatted(IpAddresses.bracketed(address), AddressRules.port(component, settings)));
    PeerConnection answer = PeerConnection.open(host, url, any -> true);
    if (answer.forbidden().isPresent()) {
      Refusal why = answer.forbidden().get();
      return Link.of(
          name,
          component.part,
          State.UNKNOWN,
          "The SDK cannot ask %s. %s %s".formatted(component.program(), why.found(), why.next()));
    }
    return answer.status() == 200
        ? link(component.part, State.PROVEN)
        : Link.of(
            name,
            component.part,
            answer.status() >= 500 ? State.NOT_READY : State.UNKNOWN,
            "%s of %s %s."
                .formatted(
                    url,
                    component.program(),
                    answer.status() == 0 ? "does not answer" : "answers with " + answer.status()));
  }

  /**
   * {@return the verdict on a component}
   *
   * @param withoutServer its state if it fails while the server that it needs has no proof
   */
  private Verdict judge(Component component, Link proof, Optional<State> withoutServer) {
    Installation installed = survey.of(component);
    // An answer of etcd or of the API server needs no process that the SDK recognizes.
    boolean answers =
        proof.isProven() && (component == Component.ETCD || component == Component.API_SERVER);
    boolean works = answers || (installed.runs() && StageRules.proves(proof, installed));
    boolean unrecognized =
        installed.definition() instanceof Definition.Absent
            && component == Component.ETCD
            && proof.state() != State.UNDEFINED;
    List<Mismatch> unset = proof.part() == component.part ? trial.findUnset(component) : List.of();
    if (unrecognized
        || (works
            && unset.isEmpty()
            && !installed.hasStartedAfter(survey.now().minus(StageRules.STEADY)))) {
      return Verdict.of(proof);
    }
    Optional<State> consequence =
        withoutServer.or(() -> installed.pod().flatMap(any -> lacking(Part.KUBELET)));
    // A server that could not be asked does not explain why its client has no process.
    if (consequence.filter(state -> state != State.UNKNOWN || installed.runs()).isPresent()) {
      return Verdict.of(works ? proof : link(proof.part(), consequence.get()));
    }
    RecentRuns runs = RecentRuns.read(host, installed, survey.of(Component.KUBELET).started());
    if (!unset.isEmpty() && works) {
      return new StageRules(
              installed,
              link(proof.part(), State.NOT_READY),
              runs,
              unset,
              List.of(),
              List.of(),
              Instant.EPOCH,
              survey.now())
          .decide();
    }
    SettingsTrial.Result tried =
        works && runs.end().isEmpty()
            ? SettingsTrial.Result.NONE
            : trial.tryOut(component, proof.part() != Part.KUBELET);
    Instant serverStarted =
        component.server().flatMap(server -> survey.of(server).started()).orElse(Instant.EPOCH);
    StageRules rules =
        new StageRules(
            installed,
            proof,
            runs,
            tried.mismatches(),
            List.of(),
            tried.newerFiles(),
            serverStarted,
            survey.now());
    Verdict verdict = rules.decide();
    return tried.mismatches().isEmpty()
            && (verdict.link().state().isBroken() || verdict.link().state() == State.UNKNOWN)
        ? rules.with(trial.findClues(component, verdict.link().evidence())).decide()
        : verdict;
  }

  /**
   * {@return the state of a part that needs this one; empty if this one works or is not demanded}
   */
  private Optional<State> lacking(Part part) {
    return Optional.ofNullable(verdicts.get(part))
        .map(Verdict::link)
        .filter(link -> !link.isProven())
        .map(link -> link.state() == State.UNKNOWN ? State.UNKNOWN : State.WAITING);
  }

  private Optional<Link> proof(Part part) {
    return Optional.ofNullable(proofs.get(part));
  }

  private void add(Verdict verdict) {
    verdicts.put(verdict.link().part(), verdict);
  }

  private Link link(Part part, State state) {
    return Link.of(name, part, state);
  }
}
