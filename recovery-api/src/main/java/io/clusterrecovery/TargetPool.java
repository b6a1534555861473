package io.clusterrecovery;

import java.util.List;
import java.util.Optional;

/**
 * The port through which a recovery corrects the targets of a load balancer. Use {@code
 * LoadBalancerUpdater} for target groups of AWS, or your own implementation for any other load
 * balancer.
 */
@FunctionalInterface
public interface TargetPool {

  /**
   * {@return a step that makes the load balancer send traffic to these targets}
   *
   * <p>Building the step does no I/O. The step must follow these rules:
   *
   * <ol>
   *   <li>It adds new targets first, and waits until the load balancer reports them as healthy. If
   *       a new target does not become healthy, the old targets stay.
   *   <li>It removes a healthy target only if the target is in {@code leaving}, and never the last
   *       healthy one.
   *   <li>It reads the targets back. If you run it again, it changes nothing.
   * </ol>
   *
   * @param targets the addresses that should get traffic, at least one
   * @param leaving the addresses that should no longer get traffic, healthy or not; may be empty
   */
  RecoveryStep<?> serving(List<String> targets, List<String> leaving);

  /**
   * {@return this pool with steps that only add targets, and wait for no health check; empty by
   * default} A recovery that {@linkplain LostMastersRecoveryBuilder#startEarly starts early} runs
   * such a step after the release of the controllers, and the ordinary step near its end. Both must
   * give the addition of a target the same {@link Change#id()}.
   */
  default Optional<TargetPool> registeringOnly() {
    return Optional.empty();
  }
}
