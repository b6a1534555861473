package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.failure.LibraryConflicts;
import io.grpc.Status;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Waits for etcd's answers, and tells what its failures mean. */
final class EtcdAnswers {
  /** Netty's and gRPC's texts for a broken connection, with plain words for each. */
  private static final List<Map.Entry<Pattern, String>> CONNECTION =
      List.of(
          plain("Connection refused", "the connection was refused"),
          plain("No route to host|Network is unreachable", "there is no route to the host"),
          plain("connection timed out", "the connection timed out"),
          plain("not an SSL/TLS record", "the endpoint does not use TLS"),
          plain("First received frame was not SETTINGS", "the endpoint does not speak gRPC"),
          plain(
              "Network closed|Connection (was )?(closed|reset)|channel closed|Broken pipe",
              "the connection was closed"));

  private EtcdAnswers() {}

  private static Map.Entry<Pattern, String> plain(String raw, String words) {
    return Map.entry(Pattern.compile(raw, Pattern.CASE_INSENSITIVE), words);
  }

  /** Makes a call, and waits for its answer. */
  static <T> T await(
      EndpointRoute way, String name, Duration limit, Supplier<? extends Future<T>> call) {
    long started = System.nanoTime();
    Future<T> answer = call.get();
    long millis = AnswerLimit.of(limit, Duration.ofNanos(System.nanoTime() - started)).toMillis();
    try {
      return answer.get(millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      way.requireAllowed();
      String why = "no answer within " + millis + " ms";
      throw new EtcdCallException(EtcdCallException.Kind.NO_ANSWER, way.endpoint(), name, why, e);
    } catch (ExecutionException e) {
      way.requireAllowed();
      throw failure(way.endpoint(), name + way.remark(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EtcdCallException(
          EtcdCallException.Kind.NO_ANSWER, way.endpoint(), name, "interrupted", e);
    } finally {
      answer.cancel(true);
    }
  }

  static EtcdCallException failure(URI endpoint, String call, ExecutionException failure) {
    LibraryConflicts.rethrow(failure);
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    return new EtcdCallException(kind(cause), endpoint, call, words(cause), failure);
  }

  /** Leaves out gRPC's status and Netty's handlers; the cause keeps them. */
  private static String words(Throwable cause) {
    String raw = FailureText.of(cause);
    return CONNECTION.stream()
        .filter(known -> known.getKey().matcher(raw).find())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseGet(() ->
            Stream.of(raw.replaceAll("Channel Pipeline: \\[[^]]*]", "").split(": ", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty() && !part.equals(code(cause).name()))
                .distinct()
                .reduce((first, next) -> first + ": " + next)
                .orElse(raw));
  }

  private static EtcdCallException.Kind kind(Throwable cause) {
    if (Causes.include(cause, SSLException.class)) {
      return isCutOff(cause)
          ? EtcdCallException.Kind.NO_ANSWER
          : EtcdCallException.Kind.ACCESS_DENIED;
    }
    // With authentication on, etcd calls a client without a user an invalid argument
    // (ErrGRPCUserEmpty, api/v3rpc/rpctypes/error.go).
    if (EtcdDenial.isOfUser(FailureText.of(cause))) {
      return EtcdCallException.Kind.ACCESS_DENIED;
    }
    return switch (code(cause)) {
      case UNAUTHENTICATED, PERMISSION_DENIED -> EtcdCallException.Kind.ACCESS_DENIED;
      case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> unavailable(cause);
      default -> EtcdCallException.Kind.REFUSED;
    };
  }

  private static Status.Code code(Throwable cause) {
    return Status.fromThrowable(cause).getCode();
  }

  /**
   * etcd uses this status too when it answers that there is no leader or that members are
   * unhealthy.
   */
  private static EtcdCallException.Kind unavailable(Throwable cause) {
    return FailureText.of(cause).contains("etcdserver:")
        ? EtcdCallException.Kind.REFUSED
        : EtcdCallException.Kind.NO_ANSWER;
  }

  /**
   * An etcd that dies in the middle of a handshake has not refused anybody. Neither has a silent
   * host behind a tunnel, whose handshake Netty's {@code SslHandler} ends after 10 s.
   */
  private static boolean isCutOff(Throwable cause) {
    return Causes.include(cause, SslHandshakeTimeoutException.class)
        || Causes.chain(cause)
            .anyMatch(t -> t instanceof IOException && !(t instanceof SSLException))
        || FailureText.of(cause)
            .contains("Connection closed while SSL/TLS handshake was in progress");
  }
}
