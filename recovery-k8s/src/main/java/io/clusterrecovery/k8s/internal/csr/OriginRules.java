package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The rules about where a request comes from and what it is for. */
final class OriginRules {
  private static final String SIGNATURE = "digital signature";
  private static final String ENCIPHERMENT = "key encipherment";
  private static final Map<CsrKind, String> PURPOSE =
      Map.of(CsrKind.CLIENT, "client auth", CsrKind.SERVING, "server auth");
  private static final Set<String> NODE_GROUPS = Set.of("system:nodes", "system:authenticated");

  private OriginRules() {}

  static Finding signer(CertificateRequest request, Evidence evidence) {
    String reason =
        request.signer().isEmpty()
            ? "this API version has no signers; usages, subject and names are of kind "
                + request.kind()
            : "the signer is " + PrintableText.quoted(request.signer());
    return Finding.that(request.kind() != CsrKind.OTHER, reason);
  }

  static Finding undecided(CertificateRequest request, Evidence evidence) {
    Optional<Condition> end =
        request.condition(Condition.DENIED).or(() -> request.condition(Condition.FAILED));
    if (end.isPresent()) {
      Condition c = end.get();
      String why = PrintableText.text(c.reason() + " " + c.message());
      return Finding.broken("it is marked " + c.type() + " (" + why + ")");
    }
    boolean approved = request.condition(Condition.APPROVED).isPresent();
    return Finding.holds(approved ? "it is already approved" : "it is not decided yet");
  }

  static Finding createdAfter(CertificateRequest request, Evidence evidence) {
    Instant limit = evidence.createdAfter();
    boolean newer = !request.created().isBefore(limit);
    String reason = "it was created at %s, the limit is %s".formatted(request.created(), limit);
    return Finding.that(newer, reason + ", by the API server's clock");
  }

  static Finding expectedNode(CertificateRequest request, Evidence evidence) {
    String node = request.node();
    if (node.isEmpty()) {
      return Finding.broken("it names no node");
    }
    boolean expected = evidence.nodes().containsKey(node);
    String word = expected ? " is expected" : " is not expected";
    return Finding.that(expected, "node " + PrintableText.quoted(node) + word);
  }

  static Finding oldHostLost(CertificateRequest request, Evidence evidence) {
    List<OldObject> old =
        evidence.objects().getOrDefault(request.node(), List.of()).stream()
            .filter(o -> o.created().isBefore(evidence.createdAfter()))
            .toList();
    if (old.isEmpty()) {
      return Finding.holds("there is no older Node or Machine object with this name");
    }
    if (request.kind() == CsrKind.SERVING && byNodeItself(request)) {
      return Finding.holds(old + " exists, and the node itself asks");
    }
    boolean lost = evidence.lost().contains(request.node());
    String word =
        lost ? ", and its host was declared lost" : ", but its host was not declared lost";
    return Finding.that(lost, old + " exists" + word);
  }

  static Finding requester(CertificateRequest request, Evidence evidence) {
    String who = "it was created by " + PrintableText.quoted(request.user());
    if (byNodeItself(request)) {
      return renewedByLostHost(request, evidence)
          ? Finding.broken(who + ", but the old host with this name was declared lost")
          : Finding.holds(who + ", the node itself");
    }
    if (request.kind() == CsrKind.SERVING) {
      return Finding.broken(who + ", but only the node itself may create it");
    }
    if (KubeletObservation.hasKeyOf(request, evidence.kubelets())) {
      return Finding.holds(who + ", and its key is on the host's disk");
    }
    boolean right = evidence.requester().isUser(request.user());
    String word = right ? ", as expected: " : ", but the expected user is ";
    return Finding.that(right, who + word + evidence.requester());
  }

  static Finding groups(CertificateRequest request, Evidence evidence) {
    List<String> groups = request.groups();
    String reason =
        "the groups of its user are " + PrintableText.text(new TreeSet<>(groups).toString());
    if (request.kind() == CsrKind.CLIENT
        && KubeletObservation.hasKeyOf(request, evidence.kubelets())) {
      return Finding.holds(reason + "; its key is on the host's disk");
    }
    boolean ofNode = request.kind() == CsrKind.SERVING || byNodeItself(request);
    boolean right =
        ofNode ? groups.containsAll(NODE_GROUPS) : evidence.requester().hasGroups(groups);
    return Finding.that(right, reason);
  }

  static Finding usages(CertificateRequest request, Evidence evidence) {
    String purpose = PURPOSE.get(request.kind());
    if (purpose == null) {
      return Finding.holds("not checked, because its signer is not a signer for kubelets");
    }
    Set<String> usages = request.usages();
    boolean right =
        usages.equals(Set.of(SIGNATURE, purpose))
            || usages.equals(Set.of(SIGNATURE, ENCIPHERMENT, purpose));
    return Finding.that(
        right, "the usages asked for are " + PrintableText.text(new TreeSet<>(usages).toString()));
  }

  static boolean byNodeItself(CertificateRequest request) {
    String node = request.node();
    return !node.isEmpty() && request.user().equals(CertificateRequest.NODE_PREFIX + node);
  }

  /** A host that is gone may still have a certificate, which must not earn it another one. */
  private static boolean renewedByLostHost(CertificateRequest request, Evidence evidence) {
    return request.kind() == CsrKind.CLIENT && evidence.lost().contains(request.node());
  }
}
