package io.clusterrecovery.cli;

import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.BackupVerdict;
import io.clusterrecovery.backup.BackupVerifier;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.ssh.SshHost;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "verify",
    sortOptions = false,
    description = {
      "Prove that the newest backup and its saved changes are good, and name the level of the proof.",
      "  STORED  without a key: there, young, signed and unchanged",
      "  WHOLE   with a key: each file is there, and signed for this cluster",
      "  SERVED  with a key: a scratch etcd on a host has served it",
      "The exit status is 0 if the level holds, 1 if the backup is bad or missing, and 4 if the check could not be finished."
    })
final class BackupVerifyCommand extends BackupSubcommand {
  private static final int FAILED = 1;
  private static final int UNDECIDED = 4;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "BACKUP",
      description = "A name in the store, or a file; in place of the newest.")
  @Nullable String backup;

  @Option(
      names = "--max-age",
      paramLabel = "TIME",
      description = "How old the backup may be. For the newest, the default is 26h.")
  @Nullable Duration maxAge;

  @Option(names = "--at", paramLabel = "TIME", description = BackupOptions.AT)
  @Nullable Instant at;

  @Option(names = "--age-key", paramLabel = "FILE", description = BackupOptions.KEY)
  @Nullable Path key;

  @Option(
      names = "--without-scratch-etcd",
      description = "End at the level WHOLE, which needs no host.")
  boolean withoutEtcd;

  @Option(
      names = "--served-on",
      paramLabel = "HOST",
      description =
          "The host of the scratch etcd, as ssh calls it. The default is the first master that answers.")
  @Nullable String host;

  @Mixin RehearsalOptions rehearsal = new RehearsalOptions();

  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description = "Write the verdict there in Prometheus's text format, by one rename.")
  @Nullable Path metrics;

  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;

  @Override
  ClusterReader reader() {
    return ssh.reader();
  }

  @Override
  int call(ClusterBackups backups) {
    BackupVerifier.Builder verifier = backups.verifier();
    RestoreOptions.when(rehearsal.isGiven(), () -> verifier.rehearsing(rehearsal::apply));
    Optional.ofNullable(backup).ifPresent(verifier::backup);
    Optional.ofNullable(at).ifPresent(verifier::at);
    Optional.ofNullable(maxAge).ifPresent(verifier::maxAge);
    Optional.ofNullable(key).map(AgeKey::read).ifPresent(verifier::key);
    RestoreOptions.when(withoutEtcd, verifier::withoutScratchEtcd);
    try (SshHost other = host == null ? null : ssh.host(host)) {
      Optional.ofNullable(other).ifPresent(verifier::servedOn);
      BackupVerdict verdict = verifier.build().verify(run());
      output.print(facts(verdict));
      Optional.ofNullable(metrics).ifPresent(file -> MetricsFile.write(file, verdict.toMetrics()));
      return verdict.holds() ? 0 : verdict.isUndecided() ? UNDECIDED : FAILED;
    }
  }

  private Facts facts(BackupVerdict verdict) {
    Facts facts =
        new Facts()
            .add(
                "verified",
                "verdict",
                verdict.holds(),
                verdict.holds()
                    ? "VERIFIED at level " + verdict.proven()
                    : verdict.isUndecided()
                        ? "UNDECIDED; the check could not be finished"
                        : "FAILED; level %s was wanted".formatted(verdict.wanted()))
            .field("undecided", verdict.isUndecided())
            .field("wanted", verdict.wanted())
            .add(
                "proven",
                "proven",
                verdict.proven(),
                verdict.proven() + ": " + verdict.proven().phrase())
            .field("cluster", verdict.cluster())
            .field("checkedAt", verdict.at().toString())
            .field("backup", null)
            .field("gaps", List.of());
    verdict
        .backup()
        .ifPresent(found -> facts.add("backup", "backup", Json.of(found), found.name()));
    verdict
        .pointAfterBackup()
        .ifPresent(point ->
            facts.add(
                "point",
                "with changes",
                PointJson.of(point),
                "up to %s, revision %s".formatted(point.time(), point.revision())));
    if (!verdict.gaps().isEmpty()) {
      facts.addAll("gaps", "gaps", verdict.gaps());
    } else {
      verdict
          .backup()
          .filter(found -> found.gaps() > 0)
          .ifPresent(found ->
              facts.add(
                  "gaps", "gaps", List.of(), found.gaps() + "; a check with --age-key names them"));
    }
    verdict
        .problem()
        .ifPresent(why ->
            facts
                .add("code", "code", why.code())
                .add("found", "found", why.found())
                .add("next", "next", output.words().apply(why.next())));
    return facts;
  }
}
