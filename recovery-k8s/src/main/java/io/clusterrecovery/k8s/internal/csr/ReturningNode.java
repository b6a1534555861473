package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The progress of one Node that is readmitted: pure functions of its judged requests. */
record ReturningNode(ReadmissionRules rules, List<JudgedCsr> requests) {
  /** The next thing that a node lacks. */
  enum Stage {
    SILENT("no acceptable client request"),
    AMBIGUOUS("client requests with different keys"),
    SIGNING("certificate not issued yet"),
    ISSUED("client certificate issued, but no report"),
    SERVING_HELD("serving request held"),
    /** A kubelet asks only if its serving certificate ends too. */
    MAY_ASK_FOR_SERVING("no serving request yet"),
    CERTIFIED("not Ready");

    final String words;

    Stage(String words) {
      this.words = words;
    }
  }

  String name() {
    return rules.planned().name();
  }

  boolean isMaster() {
    return rules.planned().state().role();
  }

  boolean reports() {
    return rules.now().filter(ExistingNode::reports).isPresent();
  }

  /** A Node stays Ready for a while without its kubelet. */
  boolean isReady() {
    return reports() && rules.now().orElseThrow().state().isReady();
  }

  Stage stage() {
    return reports() ? servingStage() : clientStage();
  }

  private Stage clientStage() {
    List<CsrState> good =
        of(CsrKind.CLIENT).filter(JudgedCsr::allHold).map(j -> j.request().state()).toList();
    if (!good.isEmpty()) {
      return good.stream().allMatch(CsrState.ISSUED::equals) ? Stage.ISSUED : Stage.SIGNING;
    }
    return of(CsrKind.CLIENT).anyMatch(JudgedCsr::ambiguous) ? Stage.AMBIGUOUS : Stage.SILENT;
  }

  private Stage servingStage() {
    List<JudgedCsr> current = currentServing();
    if (current.isEmpty()) {
      boolean asks =
          rules.running().flatMap(KubeletObservation.Running::asksForServing).orElse(true);
      return rules.planned().isSilent() && asks ? Stage.MAY_ASK_FOR_SERVING : Stage.CERTIFIED;
    }
    List<JudgedCsr> open =
        current.stream().filter(j -> j.request().state() != CsrState.ISSUED).toList();
    if (open.isEmpty()) {
      return Stage.CERTIFIED;
    }
    // A person may have approved a held request.
    return open.stream().allMatch(j -> j.allHold() || j.request().state() == CsrState.APPROVED)
        ? Stage.SIGNING
        : Stage.SERVING_HELD;
  }

  /** {@return whether its kubelet waits for the approval of a serving request} */
  boolean asksForServing() {
    return currentServing().stream().anyMatch(j -> j.request().state() == CsrState.PENDING);
  }

  /** Times come to the second, so there can be several. */
  private List<JudgedCsr> currentServing() {
    List<JudgedCsr> own =
        requests.stream()
            .filter(j -> j.isOwnServing() && !j.breaks("stale-lease") && !j.breaks("still-awaited"))
            .toList();
    Instant newest =
        own.stream().map(j -> j.request().created()).max(Instant::compareTo).orElse(Instant.MIN);
    return own.stream().filter(j -> j.request().created().equals(newest)).toList();
  }

  /** {@return whether a key has to be made on its host} */
  boolean lacksKey() {
    return rules.planned().isSilent()
        && stage() == Stage.SILENT
        && rules.running().filter(own -> own.lacksCertificate() || own.expired()).isPresent();
  }

  /** {@return the request whose certificate still has to be brought to the host} */
  Optional<CertificateRequest> toInstall() {
    return of(CsrKind.CLIENT)
        .filter(JudgedCsr::allHold)
        .map(JudgedCsr::request)
        .filter(request -> request.state() == CsrState.ISSUED)
        .filter(request ->
            rules
                .running()
                .filter(own -> own.awaitsCertificateFor(request.keyDigest()))
                .isPresent())
        .findFirst();
  }

  /** {@return why it is not back, as a sentence} */
  String explain() {
    Stage stage = stage();
    if (stage == Stage.CERTIFIED || stage == Stage.MAY_ASK_FOR_SERVING) {
      return "The node %s reports, but is not Ready: %s."
          .formatted(
              name(), PrintableText.quoted(rules.now().orElseThrow().state().reason().strip()));
    }
    String held =
        (reports() ? currentServing().stream() : of(CsrKind.CLIENT))
            .filter(j ->
                j.request().state() != CsrState.ISSUED
                    && !j.allHold()
                    && !j.breaks("still-awaited"))
            .map(j -> " %s: %s.".formatted(j.request().name(), j.decision()))
            .collect(Collectors.joining());
    return "The node %s %s: %s.%s"
        .formatted(name(), reports() ? "reports" : "stays silent", stage.words, held);
  }

  private Stream<JudgedCsr> of(CsrKind kind) {
    return requests.stream().filter(j -> j.request().kind() == kind);
  }
}
