package io.clusterrecovery.k8s.internal.api;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** A call to the Kubernetes API that did not give what it should; never leaves this module. */
public final class ApiFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int NO_ANSWER = 0;

  private final int status;
  private final String said;
  private final Duration retryAfter;

  ApiFailure(int status, String message, @Nullable Throwable cause) {
    this(status, message, cause, Duration.ZERO);
  }

  private ApiFailure(int status, String message, @Nullable Throwable cause, Duration retryAfter) {
    super(message, cause);
    this.status = status;
    this.said = message;
    this.retryAfter = retryAfter;
    if (status == 504) {
      TimeOuts.report();
    } else {
      TimeOuts.reportIfOne(this);
    }
  }

  /** {@return this failure, with the time after which the server wants to be asked again} */
  ApiFailure retryAfter(Duration time) {
    return new ApiFailure(status, said, getCause(), time);
  }

  static ApiFailure noAnswer(String call, Throwable cause) {
    return new ApiFailure(NO_ANSWER, call + " got no answer: " + FailureText.of(cause), cause);
  }

  /** {@return what call it was, and what came of it} */
  public String said() {
    return said;
  }

  public int status() {
    return status;
  }

  /** {@return whether the same call may succeed later without anybody doing anything} */
  public boolean passing() {
    return status == NO_ANSWER || status == 410 || status == 429 || status >= 500;
  }

  /** {@return how long the server asks to be left alone; zero if it does not ask} */
  Duration retryAfter() {
    return retryAfter;
  }

  /** {@return whether the server answered that it does not take calls for a moment} */
  boolean busy() {
    return status == 429 || !retryAfter.isZero();
  }

  /** {@return whether the server said so, rather than nobody} */
  boolean answered() {
    return status != NO_ANSWER;
  }

  public boolean denied() {
    return status == 401 || status == 403;
  }

  /** {@return what to do if the server has turned the client away} */
  String loginAdvice() {
    String next = "Give the client the credentials and permissions for this request.";
    return status == 401
        ? next
            + " Tokens that are newer than a restored snapshot are gone: use a client certificate."
        : next;
  }

  /** {@return whether the object is not, or no longer, the one that was meant} */
  public boolean changedMeanwhile() {
    return status == 404 || status == 409 || status == 410;
  }

  /** {@return whether a few attempts within seconds may help} */
  static boolean isShort(Throwable failure) {
    return failure instanceof ApiFailure api && api.passing() && !api.busy();
  }

  /**
   * {@return what a call reads; empty if the client has no permission for it} For reads that a step
   * can do without.
   */
  public static <T> Optional<T> ifAllowed(Supplier<T> read) {
    return unless(403, read);
  }

  /** {@return the result of a call; empty if the server answers it with that status} */
  public static <T> Optional<T> unless(int status, Supplier<T> call) {
    return unless(failure -> failure.status() == status, call);
  }

  /** {@return the result of a call; empty if it fails in the expected way} */
  public static <T> Optional<T> unless(Predicate<ApiFailure> expected, Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (ApiFailure e) {
      if (!expected.test(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /**
   * {@return whether the client has rejected the server's certificate, for its authority or its
   * names}
   */
  public static boolean isDistrust(Exception failure) {
    return failure instanceof SSLPeerUnverifiedException
        || failure.getCause() instanceof CertificateException;
  }
}
