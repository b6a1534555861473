package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import io.clusterrecovery.k8s.internal.csr.Approval;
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

  /** The approver of a request. */
  public enum Approver {
    /** The request is not approved. */
    NOBODY,
    /** The run that gives this report. */
    THIS_RUN,
    /** Another run of the SDK. */
    EARLIER_RUN,
    /** A person, or a controller of the cluster. */
    SOMEBODY_ELSE
  }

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

  /** {@return who has approved the request} {@link #approval} says the same in words. */
  public Approver approvedBy() {
    return switch (approval) {
      case "" -> Approver.NOBODY;
      case Approval.BY_THIS_RUN -> Approver.THIS_RUN;
      case Approval.BY_AN_EARLIER_RUN -> Approver.EARLIER_RUN;
      default -> Approver.SOMEBODY_ELSE;
    };
  }

  /** {@return the stable names of the rules that the request breaks} */
  public List<String> brokenRules() {
    return verdicts.stream()
        .filter(verdict -> verdict.result() == RuleVerdict.Result.BROKEN)
        .map(RuleVerdict::rule)
        .toList();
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
