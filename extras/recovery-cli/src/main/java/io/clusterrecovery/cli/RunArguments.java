package io.clusterrecovery.cli;

import io.clusterrecovery.Runbook;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/**
 * The options of {@code recover run} that describe an outage, for the worker of {@code bin/many}.
 * Both programs thus have the same options and advice. This class is not API.
 */
public final class RunArguments {
  @Mixin RecoveryOptions recovery = new RecoveryOptions();
  @Mixin ScopeOptions scope = new ScopeOptions();
  @Mixin RunOptions run = new RunOptions();

  private RunArguments() {}

  /**
   * {@return these options}
   *
   * @param folder from where relative paths are seen
   * @throws IllegalArgumentException if they are wrong, or need a person at a terminal
   */
  public static RunArguments parse(List<String> options, Path folder) {
    RunArguments parsed = new RunArguments();
    CommandLine line = new CommandLine(parsed).setExpandAtFiles(false);
    OptionValues.register(line, folder);
    try {
      line.parseArgs(options.toArray(String[]::new));
    } catch (CommandLine.ParameterException e) {
      throw new IllegalArgumentException(
          "Correct the cluster's line in the file of 'start'. "
              + String.valueOf(e.getMessage()).replaceFirst("^Error: ", ""));
    }
    if (parsed.recovery.restore.hold) {
      throw new IllegalArgumentException(
          "A worker holds the controllers only for a hazard. Leave out --hold-controllers, or use 'recover run'");
    }
    if (parsed.run.decidedBy != null) {
      throw new IllegalArgumentException(
          "Leave out --decided-by: the person who approves the plan gives a name with --as");
    }
    return parsed;
  }

  /** {@return the cluster in a site file} Connects to nothing. */
  public ClusterDescription read(Path site, Optional<Path> sshConfig) {
    return run.applyTo(scope.applyTo(reader(sshConfig))).read(site);
  }

  /** {@return the reader of site files that {@code recover} uses} */
  public static ClusterReader reader(Optional<Path> sshConfig) {
    SshOptions ssh = new SshOptions();
    ssh.config = sshConfig.orElse(null);
    return ssh.reader();
  }

  /** {@return the recovery, with a journal of which the survivor keeps a copy} */
  public Runbook.Builder runbook(ClusterDescription cluster, Path journal) {
    return run.applyTo(recovery.of(cluster).build().runbook(journal));
  }

  /** {@return the option or site key that {@code recover run} has for a setting} */
  public static String word(Setting setting, String value) {
    return RecoverVocabulary.GENERAL.word(setting, value);
  }
}
