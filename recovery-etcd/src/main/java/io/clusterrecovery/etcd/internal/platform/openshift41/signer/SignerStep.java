package io.clusterrecovery.etcd.internal.platform.openshift41.signer;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.SignerPods;
import io.clusterrecovery.etcd.Signed;
import io.clusterrecovery.etcd.internal.platform.openshift41.ReleaseImages;
import io.clusterrecovery.etcd.internal.platform.openshift41.SignerSettings;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Another step, with the signer there.
 *
 * @param inner the other step
 */
public record SignerStep<R>(SignerSettings settings, RecoveryStep<R> inner)
    implements RecoveryStep<Signed<R>> {
  private static final String IMAGE = "image of the signer";

  /** Is set while a step with a signer plans or acts. A second one within it adds nothing. */
  private static final ThreadLocal<Boolean> ACTIVE = ThreadLocal.withInitial(() -> false);

  @Override
  public String operation() {
    return inner.operation() + ", with a signer of certificates";
  }

  @Override
  public List<RemoteHost> hosts() {
    return Stream.concat(Stream.of(settings.host()), inner.hosts().stream()).distinct().toList();
  }

  @Override
  public Prepared<Signed<R>> prepare(RunContext run) {
    return ACTIVE.get()
        ? inner.<Signed<R>>map(result -> new Signed<>(result, List.of())).prepare(run)
        : whileActive(() -> prepareWithSigner(run));
  }

  private static <T> T whileActive(Supplier<T> work) {
    ACTIVE.set(true);
    try {
      return work.get();
    } finally {
      ACTIVE.remove();
    }
  }

  private Prepared<Signed<R>> prepareWithSigner(RunContext run) {
    Prepared<R> prepared = InnerSteps.prepare(inner, run);
    SignerObservation look = SignerObservation.at(settings, run);
    SignerRules rules = new SignerRules(settings, look);
    boolean signs = !prepared.plan().changes().isEmpty() && look.silence().isEmpty();
    Plan.Builder plan = Plan.of(operation(), prepared.plan().target());
    plan.fact("signer's pod", look.pod().map(SignerPods.Pod::state).orElse("none was found"));
    rules.left().ifPresent(pod -> plan.change(SignerRules.removal(pod)));
    if (signs) {
      rules.refusals().forEach(plan::refuse);
      images(rules, run, plan);
      plan.change(SignerRules.start(settings));
    } else if (!prepared.plan().changes().isEmpty()) {
      plan.note(
          "The SDK does not start a signer, because the API did not answer: " + look.silence());
    }
    // If a pod must be deleted first, the step's refusals wait until that is done.
    String later = "After the old signer's pod is deleted, the step will be refused: ";
    InnerSteps.addTo(
        plan,
        prepared.plan(),
        rules.left().isPresent() ? why -> plan.note(later + why.found()) : plan::refuse);
    if (signs) {
      plan.change(SignerRules.stop());
    }
    Plan planned = plan.build();
    List<Fact> image = planned.facts().stream().filter(fact -> fact.name().equals(IMAGE)).toList();
    return new Prepared<>(
        FinishedWork.allowAround(planned, prepared.plan(), image),
        acting -> whileActive(() -> act(prepared, rules.left(), signs, acting)));
  }

  /** {@return the refusals that the signer's host shows without the API} */
  public static List<Refusal> checkHost(SignerSettings settings) {
    return new SignerRules(settings, SignerObservation.withoutApi(settings)).refusals();
  }

  private void images(SignerRules rules, RunContext run, Plan.Builder plan) {
    if (rules.refusals().isEmpty()) {
      findImages(settings, run, plan).ifPresent(images -> plan.fact(IMAGE, images.signer()));
    }
  }

  /** {@return the release's images; empty if the plan has got a refusal instead} */
  public static Optional<ReleaseImages> findImages(
      SignerSettings settings, RunContext run, Plan.Builder plan) {
    try {
      return Optional.of(settings.images(run));
    } catch (RecoveryException e) {
      plan.refuse(e.code(), e.found(), e.next());
      return Optional.empty();
    }
  }

  private Signed<R> act(
      Prepared<R> prepared, Optional<SignerPods.Pod> left, boolean signs, RunContext run) {
    SignerExecution act = new SignerExecution(settings, run);
    left.ifPresent(act::removeLeft);
    InnerSteps.requireNone(prepared.plan().refusals(), run);
    if (prepared.plan().changes().isEmpty()) {
      return new Signed<>(prepared.act().apply(run), List.of());
    }
    R result;
    try {
      if (signs) {
        act.open(inner.hosts());
      }
      result = prepared.act().apply(run);
    } catch (RuntimeException e) {
      throw act.closedAfter(e);
    }
    return new Signed<>(result, act.close());
  }

  @Override
  public String toString() {
    return inner + " with the signer on " + settings.host().name();
  }
}
