package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;

/**
 * Reads that only add checks. An operation goes on without them, so that a policy without their
 * permissions keeps working, and warns of each check that it could not make. Not thread-safe.
 */
public final class OptionalReads {
  private final AwsCalls calls;
  private final Map<String, String> warnings = new LinkedHashMap<>();

  public OptionalReads(AwsCalls calls) {
    this.calls = calls;
  }

  /**
   * {@return the answer; empty if there is none}
   *
   * @param check completes "The SDK could not check", such as "the health checks"
   * @param permission what the read needs in IAM
   */
  public <T> Optional<T> read(
      String check, String permission, Function<AwsRequestOverrideConfiguration, T> attempt) {
    if (warnings.containsKey(permission)) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(calls.repeatable("checking " + check, attempt));
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      boolean denied = e.code() == Code.CLOUD_ACCESS_DENIED;
      return warn(check, permission, denied ? "the client lacks " : "this call failed: ");
    } catch (UnsupportedOperationException e) {
      // The default of each method of a client's interface, which callers' test doubles inherit.
      return warn(check, permission, "the client does not support ");
    }
  }

  private <T> Optional<T> warn(String check, String permission, String why) {
    warnings.put(permission, "The SDK could not check %s: %s%s.".formatted(check, why, permission));
    return Optional.empty();
  }

  public List<String> warnings() {
    return List.copyOf(warnings.values());
  }
}
