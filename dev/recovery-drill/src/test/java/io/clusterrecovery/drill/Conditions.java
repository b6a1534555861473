package io.clusterrecovery.drill;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Lets a test wait until its lab is in the state that it needs. */
final class Conditions {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private Conditions() {}

  static void await(String name, BooleanSupplier holds) {
    RunContext.standalone()
        .await(
            Wait.named(name, LIMIT),
            () -> holds.getAsBoolean() ? Poll.done(true) : Poll.notYet("not yet"));
  }
}
