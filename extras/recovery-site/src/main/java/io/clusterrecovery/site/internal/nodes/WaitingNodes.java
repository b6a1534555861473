package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The verdict on the nodes of OpenShift whose kubelets wait for an approval: a pure function.
 *
 * @param asked the host whose API server has listed them
 */
public record WaitingNodes(String asked, List<String> names) {
  private static final int NAMED = 5;

  /**
   * {@return the diagnosis with this cause, and with the renewal before the advice for any lesser
   * cause}
   */
  public EtcdDiagnosis addTo(EtcdDiagnosis found) {
    if (names.isEmpty()) {
      return found;
    }
    String cure = "Readmit the nodes that wait. This checks each request, and loses nothing.";
    String evidence =
        "Kubelets wait for the approval of their certificates: %s."
            .formatted(ShortList.of(names, NAMED));
    List<Advice> advice = new ArrayList<>(found.advice());
    if (found.causes().stream().map(Cause::kind).allMatch(Cause.Kind::allowsReadmission)) {
      advice.add(
          0,
          new Advice(
              Advice.Action.RENEW,
              cure,
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              Advice.Need.NOTHING));
    }
    Cause cause = new Cause(Cause.Kind.CERTIFICATE_EXPIRED, asked, evidence, cure, List.of());
    return new EtcdDiagnosis(
        found.situation(),
        found.summary(),
        found.members(),
        Stream.concat(found.causes().stream(), Stream.of(cause)).toList(),
        advice,
        found.snapshot());
  }
}
