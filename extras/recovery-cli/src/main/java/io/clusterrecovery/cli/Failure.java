package io.clusterrecovery.cli;

import io.clusterrecovery.Code;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a command that ended without a result.
 *
 * @param error what is wrong with the command or the site file, or has failed unexpectedly
 */
record Failure(Outcome outcome, List<Refusal> refusals, @Nullable String error) {
  static final Failure INTERRUPTED =
      new Failure(
          Outcome.FAILED,
          List.of(
              new Refusal(
                  Code.INTERRUPTED,
                  "The command was interrupted.",
                  "Run the command in 'continueWith', or else this one again.")),
          null);
}
