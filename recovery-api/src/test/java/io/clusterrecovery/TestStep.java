package io.clusterrecovery;

import java.util.function.Function;

/** A step made of a function. */
public record TestStep<R>(String operation, Function<RunContext, Prepared<R>> looking)
    implements RecoveryStep<R> {

  public static final Change FIRST =
      Change.of("first", "stop etcd", "host-1", "running", "stopped");
  public static final Change SECOND = Change.of("second", "move data", "host-1", "here", "there");

  public static TestStep<String> acting(Function<RunContext, String> act) {
    Plan plan = Plan.of("test", "host-1").change(FIRST).change(SECOND).build();
    return with(plan, act);
  }

  public static <R> TestStep<R> with(Plan plan, Function<RunContext, R> act) {
    return new TestStep<>("test", run -> new Prepared<>(plan, act));
  }

  /** Makes each change of the plan as it is when the step is prepared. */
  public static TestStep<Boolean> following(Plan.Builder builder) {
    return new TestStep<>(
        "test",
        run -> {
          Plan plan = builder.build();
          return new Prepared<>(
              plan,
              acting -> {
                plan.changes().forEach(change -> acting.change(change, () -> {}));
                return true;
              });
        });
  }

  /** Makes the first change, and then goes on as given. */
  public static TestStep<String> afterFirstChange(Function<RunContext, String> act) {
    return acting(run -> {
      run.change(FIRST, () -> {});
      return act.apply(run);
    });
  }

  public static TestStep<String> unchanged(String result) {
    return with(Plan.of("test", "host-1").build(), run -> result);
  }

  public static TestStep<String> refusing(Code code, String found) {
    Plan plan = Plan.of("test", "host-1").refuse(code, found, "Do this.").build();
    return with(plan, run -> "never");
  }

  @Override
  public Prepared<R> prepare(RunContext run) {
    return looking.apply(run);
  }
}
