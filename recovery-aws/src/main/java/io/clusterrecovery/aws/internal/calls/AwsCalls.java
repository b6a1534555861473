package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Retries;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.aws.internal.credentials.CredentialFailures;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.AwsClient;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.SdkServiceClientConfiguration;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * Calls of one service: at a pace, each bounded by a limit of its own, repeated as its failure asks
 * for, its last failure told in our words.
 *
 * <p>The AWS SDK's own repetitions are switched off for these calls, whatever the client is set to:
 * two layers would multiply, and what the pace does not see it cannot hold back.
 */
public final class AwsCalls {
  /** The limit is the account's, so all steps with one client share it. */
  private static final Map<Route53Client, AwsRateLimiter> ROUTE_53 =
      Collections.synchronizedMap(new WeakHashMap<>());

  private static final Duration SHORTEST = Duration.ofMillis(1);

  // Others share the account's allowance, so a throttled call needs more patience than a broken
  // connection: about 24 seconds in all.
  private static final Retries.Rule BUSY =
      new Retries.Rule(AwsFailures::busy, 7, Duration.ofMillis(500), Duration.ofSeconds(8));
  private static final Retries ONLY_BUSY = Retries.of(BUSY);
  private static final Retries PASSING = ONLY_BUSY.or(Retries.of(AwsFailures::passing));

  private final RunContext run;
  private final Duration limit;
  private final String service;
  private final AwsClient client;
  private final AwsRateLimiter rateLimiter;
  private final BoundedCall bounded = new BoundedCall();
  private final AtomicInteger unrefused = new AtomicInteger();

  private AwsCalls(
      RunContext run,
      Duration limit,
      String service,
      AwsClient client,
      AwsRateLimiter rateLimiter) {
    this.run = run;
    this.limit = limit;
    this.service = service;
    this.client = client;
    this.rateLimiter = rateLimiter;
  }

  public static AwsCalls ofRoute53(RunContext run, Duration limit, Route53Client client) {
    return new AwsCalls(
        run,
        limit,
        "Route 53",
        client,
        ROUTE_53.computeIfAbsent(client, _ -> AwsRateLimiter.ofRoute53()));
  }

  public static AwsCalls ofBalancing(
      RunContext run, Duration limit, ElasticLoadBalancingV2Client client) {
    return new AwsCalls(run, limit, "Elastic Load Balancing", client, AwsRateLimiter.ofBalancing());
  }

  /** For EC2, whose client is unknown here: its library may be missing. */
  public static AwsCalls ofInstances(RunContext run, Duration limit, AwsClient client) {
    return new AwsCalls(run, limit, "EC2", client, AwsRateLimiter.ofInstances());
  }

  /** A call that is safe to repeat, repeated if it fails for a passing reason. */
  public <T> T repeatable(String call, Function<AwsRequestOverrideConfiguration, T> attempt) {
    return translating(call, () -> run.retrying(call, PASSING, counted(attempt)));
  }

  /**
   * A call that is repeated only where the service said it has not carried it out. Throws the SDK's
   * exceptions as they are: what they mean is for the caller to find out.
   */
  public <T> T once(String call, Function<AwsRequestOverrideConfiguration, T> attempt) {
    return run.retrying(call, ONLY_BUSY, counted(attempt));
  }

  /** Waits, over failures that pass by themselves. */
  public <T> T await(Wait wait, Supplier<Poll<T>> probe) {
    return run.await(
        wait,
        () -> {
          try {
            return probe.get();
          } catch (SdkException e) {
            if (AwsFailures.temporary(e)) {
              return Poll.notYet(service + " does not answer: " + AwsFailures.said(e));
            }
            throw told(wait.name(), e);
          }
        });
  }

  /** As {@link #look(Function)}; its name does not matter, since it is told by the wait's. */
  public <T> T look(String unused, Function<AwsRequestOverrideConfiguration, T> attempt) {
    return look(attempt);
  }

  /** One call, bounded and not repeated; for probes of a wait. */
  public <T> T look(Function<AwsRequestOverrideConfiguration, T> attempt) {
    return bounded(attempt).get();
  }

  public RecoveryException told(String call, SdkException e) {
    if (e instanceof AbortedException) {
      Thread.currentThread().interrupt();
      String found = "The run was interrupted during: " + call + ".";
      return run.failure(Code.INTERRUPTED, found, "Resume the run when you are ready.", e);
    }
    Optional<Refusal> credentials = CredentialFailures.of(e, AwsFailures.said(e), client);
    if (credentials.isPresent()) {
      Refusal why = credentials.get();
      return run.failure(why.code(), call + " failed. " + why.found(), why.next(), e);
    }
    String found =
        "%s failed: %s (%s%s)."
            .formatted(
                call,
                AwsFailures.said(e),
                service,
                AwsFailures.turnedDown(e) ? " refused the request, and changed nothing" : "");
    AwsAdvice advice = AwsAdvice.on(e);
    return run.failure(advice.code(), found, advice.next(), e);
  }

  /** {@return how many requests the service may have carried out, besides those of a look} */
  int countUnrefused() {
    return unrefused.get();
  }

  private <T> Supplier<T> counted(Function<AwsRequestOverrideConfiguration, T> attempt) {
    return () -> {
      unrefused.incrementAndGet();
      try {
        return bounded(attempt).get();
      } catch (SdkException e) {
        if (AwsFailures.turnedDown(e)) {
          unrefused.decrementAndGet();
        }
        throw e;
      }
    };
  }

  private <T> T translating(String call, Supplier<T> made) {
    try {
      return made.get();
    } catch (SdkException e) {
      throw told(call, e);
    }
  }

  private <T> Supplier<T> bounded(Function<AwsRequestOverrideConfiguration, T> attempt) {
    return () -> {
      rateLimiter.take(run);
      Duration left = run.within(limit);
      Duration most = left.compareTo(SHORTEST) < 0 ? SHORTEST : left;
      AwsRequestOverrideConfiguration bound =
          AwsRequestOverrideConfiguration.builder()
              .apiCallTimeout(most)
              .addPlugin(AwsCalls::withoutRetries)
              .build();
      return bounded.within(most, () -> attempt.apply(bound));
    };
  }

  private static void withoutRetries(SdkServiceClientConfiguration.Builder client) {
    client.overrideConfiguration(
        client.overrideConfiguration().toBuilder()
            .retryStrategy(DefaultRetryStrategy.doNotRetry())
            .build());
  }
}
