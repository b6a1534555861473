package io.clusterrecovery.internal.text;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;

/** The changes whose result is unknown after a step has failed. */
public final class UnknownEffect {
  /** Stands where a failure leaves nothing unknown. */
  public static final String NONE = "nothing";

  private UnknownEffect() {}

  public static String of(RecoveryException told) {
    if (told instanceof StepFailedException s) {
      return s.unknown();
    }
    return told instanceof TimedOutException t ? t.unknown() : NONE;
  }

  /** {@return the sentence of a failure's message, with a blank before it; "" if all is known} */
  public static String sentence(String unknown) {
    if (unknown.equals(NONE)) {
      return "";
    }
    return (unknown.startsWith("whether ") ? " It is not known " : " Begun, with unknown result: ")
        + unknown
        + ".";
  }
}
