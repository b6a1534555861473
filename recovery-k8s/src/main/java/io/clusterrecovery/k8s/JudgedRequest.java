package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * A certificate request, with the verdict of every rule and the decision.
 *
 * @param name its name
 * @param uid its unique id
 * @param kind the kind of certificate
 * @param node the node that the request names; "" if it names none
 * @param requester the user that created the request, as the API server recorded it
 * @param created the time of its creation, by the API server's clock
 * @param state its state
 * @param approval who approved it, in words; "" if nobody did
 * @param decision the decision
 * @param verdicts the verdict of each rule
 */
public record JudgedRequest(
    String name,
    String uid,
    CsrKind kind,
    String node,
    String requester,
    Instant created,
    CsrState state,
    String approval,
    CsrDecision decision,
    List<RuleVerdict> verdicts) {

  /** Checks for null, copies the list. */
  public JudgedRequest {
    requireNonNull(name, "name");
    requireNonNull(uid, "uid");
    requireNonNull(kind, "kind");
    requireNonNull(node, "node");
    requireNonNull(requester, "requester");
    requireNonNull(created, "created");
    requireNonNull(state, "state");
    requireNonNull(approval, "approval");
    requireNonNull(decision, "decision");
    verdicts = List.copyOf(verdicts);
  }

  /** {@return whether the request has no decision yet} */
  public boolean pending() {
    return state == CsrState.PENDING;
  }

  @Override
  public String toString() {
    String fate = approval.isEmpty() ? decision.toString() : approval;
    String whose = node.isEmpty() ? "" : " of " + node;
    return Printable.line(
        "%s (%s%s, by %s) %s, %s"
            .formatted(name, kind, whose, requester, state.name().toLowerCase(Locale.ROOT), fate));
  }
}
