package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.JudgedRequest;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The history of the requests that name an expected node: each change is told once, and what is
 * gone is remembered for the report.
 */
final class CsrHistory {
  /** Whoever floods the cluster with requests must not fill the memory of a recovery. */
  private static final int MOST = 1000;

  private final RunContext run;
  private final Approval approval;
  private final Map<String, JudgedRequest> latest = new LinkedHashMap<>();

  CsrHistory(RunContext run) {
    this.run = run;
    this.approval = new Approval(run.runId());
  }

  /** Tells of each whose verdict or state is new. */
  void tell(List<JudgedCsr> requests) {
    for (JudgedCsr judged : requests) {
      JudgedRequest now = judged(judged);
      JudgedRequest before = latest.put(now.uid(), now);
      boolean news = before == null || !before.toString().equals(now.toString());
      if (news && now.kind() != CsrKind.OTHER) {
        run.line(now.toString());
      }
    }
    while (latest.size() > MOST) {
      latest.remove(latest.keySet().iterator().next());
    }
  }

  /** {@return all of these, and those that were there earlier} */
  List<JudgedRequest> with(List<JudgedCsr> requests) {
    List<JudgedRequest> all = new ArrayList<>(requests.stream().map(this::judged).toList());
    Set<String> here = all.stream().map(JudgedRequest::uid).collect(Collectors.toSet());
    latest.values().stream()
        .filter(r -> !here.contains(r.uid()))
        .map(CsrHistory::gone)
        .forEach(all::add);
    return all;
  }

  private JudgedRequest judged(JudgedCsr judged) {
    CertificateRequest r = judged.request();
    return new JudgedRequest(
        r.name(),
        r.uid(),
        r.kind(),
        PrintableText.text(r.node()),
        PrintableText.text(r.user()),
        r.created(),
        r.state(),
        r.condition(Condition.APPROVED).map(approval::words).orElse(""),
        judged.decision(),
        judged.verdicts());
  }

  private static JudgedRequest gone(JudgedRequest r) {
    return new JudgedRequest(
        r.name(),
        r.uid(),
        r.kind(),
        r.node(),
        r.requester(),
        r.created(),
        CsrState.GONE,
        r.approval(),
        r.decision(),
        r.verdicts());
  }
}
