package io.clusterrecovery.cli;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunId;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The options by which {@code recover rollback} gives a run up, or ends one of another machine. */
final class AbandonOptions {
  @Option(
      names = "--abandon",
      description =
          "Give the run up, and free its locks. If it has not replaced etcd's data yet, also start what it has stopped.")
  boolean abandon;

  @Option(
      names = "--site",
      paramLabel = SiteArgument.LABEL,
      description = "The cluster, if the run was begun on another machine.")
  @Nullable SiteArgument site;

  @Option(
      names = "--release-controllers",
      description =
          "With --abandon: also start the controllers that the run holds, and open the API's port.")
  boolean release;

  /** {@return whether the command goes by the hosts, and not by a run's folder} */
  boolean isWanted() {
    if (release && !abandon) {
      throw new IllegalArgumentException("--release-controllers goes only with --abandon");
    }
    return abandon || site != null;
  }

  RecoveryStep<Boolean> step(ClusterOperations cluster, RunId run) {
    if (!abandon) {
      return cluster.rollingBack(run);
    }
    return release ? cluster.releasingControllers(run) : cluster.abandoning(run);
  }

  /** {@return the run's folder, if this machine has it} */
  Optional<StoredRun> findRun(String name) throws IOException {
    try {
      return Optional.of(StoredRun.find(StoredRun.home(), name));
    } catch (IllegalArgumentException unknown) {
      if (site == null) {
        throw new IllegalArgumentException(
            FailureText.of(unknown)
                + ". For a run of another machine, name the cluster with --site",
            unknown);
      }
      return Optional.empty();
    }
  }

  ClusterDescription describe(Optional<StoredRun> run, SshOptions ssh) throws IOException {
    return site == null
        ? StoredRemedy.describe(run.orElseThrow(), ssh)
        : site.open(ssh.reader(), Optional.empty());
  }

  /** {@return the masters that the run's {@code --new} has named} */
  static Master[] newMasters(Optional<StoredRun> run) throws IOException {
    if (run.isEmpty()) {
      return new Master[0];
    }
    List<String> typed = new ArrayList<>(run.get().correctedNewMasters());
    OptionSpec option = StoredRemedy.asked(run.get()).output.command.findOption("--new");
    if (typed.isEmpty() && option != null) {
      typed.addAll(option.<List<String>>getValue());
    }
    return typed.stream().flatMap(AbandonOptions::parse).toArray(Master[]::new);
  }

  private static Stream<Master> parse(String typed) {
    try {
      return RemedyArguments.masters(List.of(typed)).stream();
    } catch (IllegalArgumentException mistyped) {
      // The run has never reached such a host, so it has no lock there.
      return Stream.empty();
    }
  }
}
