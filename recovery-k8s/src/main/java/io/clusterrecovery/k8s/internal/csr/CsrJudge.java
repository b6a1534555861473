package io.clusterrecovery.k8s.internal.csr;

import java.time.Instant;
import java.util.List;

/**
 * Judges what was seen: a pure function of the settings and of one look at the world.
 *
 * @param createdAfter by the API server's clock
 * @param requester who may ask for client certificates in this cluster
 */
public record CsrJudge(CsrSettings settings, Instant createdAfter, RequesterRule requester) {
  private static final KubeletLook NO_HOST = new KubeletLook.Unknown("no host was given");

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
    RivalRule rivals =
        new RivalRule(settings.rivalWait(), settings.named(), settings.newestAllowed());
    List<JudgedCsr> judged =
        alone.stream().map(j -> j.and(rivals.verdict(j, alone, observation))).toList();
    return new Judgement(
        judged,
        settings.names().stream().map(node -> progress(node, judged, observation)).toList());
  }

  private NodeProgress progress(String node, List<JudgedCsr> judged, CsrObservation observation) {
    ServingNeed need = ServingNeed.of(ServingSigns.of(node, settings, judged, observation));
    KubeletLook kubelet = observation.kubelets().getOrDefault(node, NO_HOST);
    return new NodeProgress(node, requester.asksForClient(), need, kubelet, judged);
  }

  private static JudgedCsr byItself(CertificateRequest request, Evidence evidence) {
    return new JudgedCsr(
        request, CsrRule.ALL.stream().map(rule -> rule.verdict(request, evidence)).toList());
  }
}
