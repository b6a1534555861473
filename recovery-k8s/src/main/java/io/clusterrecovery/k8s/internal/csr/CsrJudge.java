package io.clusterrecovery.k8s.internal.csr;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges what was seen: a pure function of the settings and of one look at the world.
 *
 * @param createdAfter by the API server's clock
 * @param requester who may ask for client certificates in this cluster
 */
public record CsrJudge(CsrSettings settings, Instant createdAfter, RequesterRule requester) {
  private static final Duration BOOTING = Duration.ofMinutes(3);
  private static final KubeletObservation NO_HOST =
      new KubeletObservation.Unknown("no host was given");

  public Judgement judge(CsrObservation observation) {
    Evidence evidence =
        new Evidence(
            settings.nodes(),
            requester,
            createdAfter,
            settings.lost(),
            observation.objects(),
            observation.kubelets());
    List<JudgedCsr> alone =
        observation.requests().stream().map(r -> byItself(r, evidence)).toList();
    RivalRule rivals = settings.rivalRule();
    List<JudgedCsr> judged =
        alone.stream().map(j -> j.and(rivals.verdict(j, alone, observation))).toList();
    return new Judgement(
        judged,
        settings.names().stream().map(node -> progress(node, judged, observation)).toList());
  }

  private NodeProgress progress(String node, List<JudgedCsr> judged, CsrObservation observation) {
    KubeletObservation kubelet = observation.kubelets().getOrDefault(node, NO_HOST);
    Optional<LivingNode> joined =
        asksForClient(node, judged, kubelet) ? Optional.empty() : joined(node, judged, observation);
    NodeProgress progress =
        new NodeProgress(
            node,
            requester.asksForClient() && joined.isEmpty(),
            isBooting(node, judged, observation),
            ServingNeed.SETTLED,
            kubelet,
            judged);
    ServingSigns signs = ServingSigns.of(node, settings, progress.withoutOutdated(), observation);
    ServingNeed need =
        !signs.requested() && joined.filter(living -> isSettled(node, living, judged)).isPresent()
            ? ServingNeed.SETTLED
            : ServingNeed.of(signs);
    return progress.with(need);
  }

  /** The age of an old Node says nothing about a kubelet that has just taken it over. */
  private boolean isSettled(String node, LivingNode living, List<JudgedCsr> judged) {
    if (!living.created().isBefore(createdAfter)) {
      return living.settled();
    }
    return living.settled()
        && !settings.servingWanted()
        && takenOverAt(node, living, judged).allMatch(living::hasSettledSince);
  }

  /** Then the living Node is not the whole story: its host may have been installed again. */
  private static boolean asksForClient(
      String node, List<JudgedCsr> judged, KubeletObservation kubelet) {
    return (kubelet instanceof KubeletObservation.Running running && running.lacksCertificate())
        || judged.stream()
            .anyMatch(j ->
                j.concerns(node, CsrKind.CLIENT)
                    && j.countsAsAsked()
                    && j.request().state() != CsrState.ISSUED);
  }

  /**
   * A kubelet takes the addresses for its serving request from its Node
   * (pkg/kubelet/certificate/kubelet.go). So a request without a Node is somebody else's, and the
   * real kubelet gets some time.
   */
  private static boolean isBooting(
      String node, List<JudgedCsr> judged, CsrObservation observation) {
    return observation.objects().getOrDefault(node, List.of()).stream().noneMatch(OldObject::isNode)
        && judged.stream()
            .filter(j -> j.concerns(node, CsrKind.SERVING))
            .allMatch(j ->
                j.request().state() != CsrState.ISSUED
                    && observation.seenFor(j.request()).compareTo(BOOTING) < 0);
  }

  private Optional<LivingNode> joined(
      String node, List<JudgedCsr> judged, CsrObservation observation) {
    ExpectedNode expected = requireNonNull(settings.nodes().get(node));
    // A host that is given as its own successor may have lost only etcd's files.
    boolean keptCertificate =
        observation.kubelets().get(node) instanceof KubeletObservation.Running running
            && !running.lacksCertificate();
    return observation.objects().getOrDefault(node, List.of()).stream()
        .flatMap(object -> object.living().stream())
        .filter(living ->
            living.is(expected, createdAfter)
                || ((!settings.lost().contains(node) || keptCertificate)
                    && living.readySince().isPresent()
                    && living.reportsFrom(expected, createdAfter))
                || takenOverAt(node, living, judged)
                    .anyMatch(at -> living.reportsFrom(expected, at)))
        .findFirst();
  }

  /**
   * {@return the times in this recovery at which a new kubelet may have taken an old Node over}
   * {@code kubeadm reset} leaves the Node, and the cluster approves the next request by itself
   * (kubeadm's ClusterRoleBinding {@code kubeadm:node-autoapprove-bootstrap}). This decides only
   * when the wait ends, and no approval.
   */
  private Stream<Instant> takenOverAt(String node, LivingNode living, List<JudgedCsr> judged) {
    Stream<Instant> issued =
        judged.stream()
            .filter(j -> j.concerns(node, CsrKind.CLIENT))
            .map(JudgedCsr::request)
            .filter(r -> r.state() == CsrState.ISSUED && !OriginRules.byNodeItself(r))
            .map(CertificateRequest::created);
    Stream<Instant> ready =
        settings.lost().contains(node) ? Stream.empty() : living.readySince().stream();
    return Stream.concat(issued, ready).filter(at -> !at.isBefore(createdAfter));
  }

  private static JudgedCsr byItself(CertificateRequest request, Evidence evidence) {
    return new JudgedCsr(
        request, CsrRule.ALL.stream().map(rule -> rule.verdict(request, evidence)).toList());
  }
}
