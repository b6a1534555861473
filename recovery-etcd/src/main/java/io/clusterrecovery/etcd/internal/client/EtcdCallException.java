package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** A call to etcd that failed; never leaves this module. */
public final class EtcdCallException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Why, as far as it decides what to do. */
  public enum Kind {
    /** No answer, or no connection. */
    NO_ANSWER,
    /** The certificates or the user are not accepted. */
    ACCESS_DENIED,
    /** etcd answered that it will not do so now. */
    REFUSED
  }

  private final Kind kind;

  EtcdCallException(Kind kind, URI endpoint, String call, String why, @Nullable Throwable cause) {
    super(call + " at " + endpoint + ": " + why, cause);
    this.kind = kind;
    if (says("request timed out") || says("deadline exceeded")) {
      TimeOuts.report();
    } else {
      TimeOuts.reportIfOne(this);
    }
  }

  /** {@return the failure of a call that got no answer} */
  public static EtcdCallException noAnswer(URI endpoint, String call, String why) {
    return new EtcdCallException(Kind.NO_ANSWER, endpoint, call, why, null);
  }

  /** {@return the failure of a call that etcd refused} */
  public static EtcdCallException refused(URI endpoint, String call, String why) {
    return new EtcdCallException(Kind.REFUSED, endpoint, call, why, null);
  }

  public Kind kind() {
    return kind;
  }

  /**
   * {@return whether the call has only come at a bad time} The words are those of etcd's
   * api/v3rpc/rpctypes/error.go.
   */
  public boolean isTransient() {
    return kind == Kind.NO_ANSWER
        || says("request timed out")
        || says("leader changed")
        || says("too many requests");
  }

  /** Whether etcd's answer holds the given words. */
  public boolean says(String words) {
    return String.valueOf(getMessage()).contains(words);
  }
}
