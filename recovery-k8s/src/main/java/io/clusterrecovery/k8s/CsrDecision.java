package io.clusterrecovery.k8s;

import io.clusterrecovery.Printable;
import java.util.List;

/**
 * The decision about a certificate request. Requests are never denied, because a denial cannot be
 * undone.
 */
public sealed interface CsrDecision {

  /** Every rule holds. */
  record Approve() implements CsrDecision {
    @Override
    public String toString() {
      return "approve";
    }
  }

  /**
   * The decision is not possible yet.
   *
   * @param why the reason to wait
   */
  record Wait(String why) implements CsrDecision {
    @Override
    public String toString() {
      return Printable.line("wait: " + why);
    }
  }

  /**
   * The request is not approved and stays pending.
   *
   * @param why each reason, at least one
   */
  record Hold(List<String> why) implements CsrDecision {
    /** Copies the list. */
    public Hold {
      why = List.copyOf(why);
    }

    @Override
    public String toString() {
      return Printable.line("not approved: " + String.join("; ", why));
    }
  }
}
