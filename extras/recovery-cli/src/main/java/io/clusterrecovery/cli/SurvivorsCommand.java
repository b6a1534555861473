package io.clusterrecovery.cli;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.SurvivorAdvice;
import io.clusterrecovery.etcd.SurvivorChoice;
import io.clusterrecovery.etcd.SurvivorOption;
import io.clusterrecovery.site.PlatformType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "survivors",
    description = {
      "Compare the masters that are left, and recommend one to restore on.",
      "Reads their data; etcd need not run. Changes nothing."
    })
final class SurvivorsCommand implements Callable<Integer> {
  @Mixin Output output = new Output();
  @Mixin SshOptions ssh = new SshOptions();

  @Parameters(
      arity = "1..*",
      paramLabel = "HOST",
      description = "A master that is left, as ssh calls it.")
  List<String> targets = List.of();

  @Option(names = "--snapshot", paramLabel = "FILE", description = "Compare this snapshot too.")
  @Nullable Path snapshot;

  @Mixin SnapshotKey key = new SnapshotKey();

  @Override
  public Integer call() {
    Map<String, RemoteHost> hosts = new LinkedHashMap<>();
    try {
      for (String target : targets) {
        hosts.put(target, ssh.host(target));
      }
      output.print(facts(choice(hosts).compare()));
      return 0;
    } finally {
      hosts.values().forEach(RemoteHost::close);
    }
  }

  static Facts facts(SurvivorAdvice advice) {
    return new Facts()
        .add("recommended", "recommended", advice.recommended())
        .addAll("reasons", "reasons", advice.reasons())
        .addAll(
            "options", "choices", advice.options().stream().map(SurvivorOption::phrase).toList())
        .field("optionDetails", advice.options().stream().map(Choice::new).toList());
  }

  /** An option in the output of {@code --json}. */
  record Choice(
      String name,
      String what,
      long commitIndex,
      long revision,
      @Nullable String newest,
      long revisionsLost,
      @Nullable Long secondsLost) {
    Choice(SurvivorOption option) {
      this(
          option.name(),
          option.what(),
          option.commitIndex(),
          option.revision(),
          option.newest().map(Object::toString).orElse(null),
          option.revisionsLost(),
          option.timeLost().map(Duration::toSeconds).orElse(null));
    }
  }

  private SurvivorChoice choice(Map<String, RemoteHost> hosts) {
    RemoteHost first = hosts.values().iterator().next();
    PlatformType platform = ssh.reader().platformOf(first);
    SurvivorChoice.Builder choice = SurvivorChoice.by(platform.method());
    hosts.values().forEach(choice::candidate);
    if (snapshot != null) {
      choice.snapshot(key.open(snapshot));
    }
    return choice.build();
  }
}
