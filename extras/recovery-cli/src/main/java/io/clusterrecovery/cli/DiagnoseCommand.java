package io.clusterrecovery.cli;

import io.clusterrecovery.Link;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.internal.shared.QuickLook;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.Diagnosis;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "diagnose",
    sortOptions = false,
    description = {
      "Say what is wrong with a control plane, and what to run next. Start here.",
      "Changes nothing. The exit status is 0 if health is proven, and 1 otherwise."
    })
final class DiagnoseCommand implements Callable<Integer> {
  private static final int FOUND = 1;

  @Parameters(paramLabel = SiteArgument.LABEL, description = SiteArgument.DESCRIPTION)
  SiteArgument site = new SiteArgument("", Path.of(""));

  @Option(
      names = "--snapshot",
      paramLabel = "FILE",
      description = "Your newest snapshot, so that the advice can compare and use it.")
  @Nullable Path snapshot;

  @Option(
      names = "--lost",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "A master that is lost for good.")
  List<String> lost = List.of();

  @Option(
      names = "--hash-large-databases",
      description = "Compare the members' keys also above 256 MiB. This can hold up writes.")
  boolean hashLarge;

  @Mixin SshOptions ssh = new SshOptions();
  @Mixin Output output = new Output();

  @Override
  public Integer call() {
    return QuickLook.run(this::diagnose);
  }

  private int diagnose() {
    Optional<Path> file = RemedyArguments.snapshot(snapshot);
    if (file.filter(ClusterBackups::isBackup).isPresent()) {
      throw new IllegalArgumentException(
          "a diagnosis decrypts no backup. Leave out --snapshot: with a site file, it finds the newest backup in the store");
    }
    ClusterReader reader = ssh.reader();
    try (ClusterDescription cluster = output.await(() -> site.open(reader, file))) {
      ClusterDiagnoser.Builder diagnoser =
          ClusterDiagnoser.on(cluster).lost(lost.toArray(String[]::new));
      file.ifPresent(diagnoser::snapshot);
      if (hashLarge) {
        diagnoser.hashLargeDatabases();
      }
      Diagnosis found = output.await(() -> diagnoser.build().diagnose());
      if (output.json) {
        output.out().println(Facts.json(json(found)));
      } else {
        output.out().println(found.textIn(output.words()));
      }
      return found.isHealthy() ? 0 : FOUND;
    }
  }

  private Json json(Diagnosis found) {
    return new Json(
        found.situation(),
        found.summary(),
        found.members().stream()
            .map(
                one ->
                    new Member(
                        one.name(),
                        one.host(),
                        one.etcd(),
                        one.data(),
                        one.revision().isPresent() ? one.revision().getAsLong() : null,
                        one.evidence().stream().map(output.words()).toList()))
            .toList(),
        found.causes().stream()
            .map(
                one ->
                    new Cause(
                        one.kind(),
                        one.host(),
                        one.evidence(),
                        output.words().apply(one.cure()),
                        one.commands()))
            .toList(),
        found.advice().stream()
            .map(
                one ->
                    new Way(
                        one.action(),
                        one.needs(),
                        output.words().apply(one.text()),
                        one.hosts(),
                        one.lost(),
                        found.commands(one)))
            .toList(),
        found.notes(),
        found.headline(),
        found.links().stream()
            .map(one -> new ChainLink(one.host(), one.part(), one.state(), one.evidence()))
            .toList(),
        found.unproven());
  }

  /** The output of {@code --json}. */
  record Json(
      Situation situation,
      String summary,
      List<Member> members,
      List<Cause> causes,
      List<Way> advice,
      List<String> notes,
      String headline,
      List<ChainLink> links,
      List<String> unproven) {}

  record ChainLink(String host, Link.Part part, Link.State state, List<String> evidence) {}

  record Member(
      String name,
      MemberHealth.Host host,
      MemberHealth.Etcd etcd,
      MemberHealth.Data data,
      @Nullable Long revision,
      List<String> evidence) {}

  record Way(
      Advice.Action action,
      Advice.Need needs,
      String text,
      List<String> hosts,
      List<String> lost,
      List<String> commands) {}
}
