package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster of kubeadm with encrypted Secrets is followed by the command, and loses all masters.
 */
// Takes about 600 s: a lab of kubeadm with a worker, and its recovery on empty hosts.
@Tag("heavy")
@Tag("long")
class FollowedBackupIT {
  private static final Duration MOST_LOST = Duration.ofSeconds(10);

  @TempDir Path reports;

  @Test
  void run_allMastersAreDestroyedUnderLoad_hasEachWriteButThoseOfTheLastSeconds() throws Exception {
    System.setProperty("launch.root", Checkout.file("").toString());
    KubeadmTotalLoss loss = new KubeadmTotalLoss();
    try (OutageLab lab = boot(loss.kind())) {
      BackupCommands recover = new BackupCommands(lab);
      loss.prepare(lab);
      BackupSite.write(
          lab, BackupSite.uid(lab), loss.siteLines(lab.lab()) + BackupSite.aws(lab.lab()));
      BackupSite.typed(
          lab,
          "recover backup follow site.yaml --metrics follow.prom --ssh-config %s > follow.log 2>&1 < /dev/null & echo $! > follow.pid"
              .formatted(lab.lab().sshConfig()));
      try {
        String log =
            BackupSite.typed(
                lab, "timeout 240 sh -c 'until grep Following follow.log; do sleep .5; done'");
        String name = BackupCommands.find(log, "Following (\\S+)");
        bringDeletedNamespaceBack(lab, recover, name);

        Map<String, Instant> written = new ConcurrentHashMap<>();
        CompletableFuture<?> load = CompletableFuture.runAsync(() -> write(lab, written));
        Instant began = Instant.now();
        Await.until(
            "writes over several periods",
            Duration.ofMinutes(3),
            () ->
                written.values().stream()
                    .anyMatch(time -> time.isAfter(began.plus(MOST_LOST.multipliedBy(3)))));
        Instant destroyed = Instant.now();
        List<LabHost> masters = loss.lose(lab);
        assertThatThrownBy(load::join).isInstanceOf(CompletionException.class);

        recover.expect(1, "diagnose site.yaml", "Its saved changes reach to", "--snapshot " + name);
        recover.expect(
            0,
            "run site.yaml --lost master-0,master-1,master-2 --age-key key.txt --snapshot "
                + name
                + masters.stream()
                    .map(host -> " --new " + host.name() + "=" + host.address())
                    .collect(Collectors.joining()),
            "by the backup and its saved changes");

        List<String> restored =
            lab.kubectl("master-3", "get", "secrets", "-o=name").lines().toList();
        written.keySet().removeIf(secret -> restored.contains("secret/" + secret));
        lab.tell("Lost: " + written + "; the masters were destroyed at " + destroyed);
        assertThat(written.values()).allMatch(time -> time.isAfter(destroyed.minus(MOST_LOST)));
        assertThat(loss.checks(lab, masters)).allMatch(Check::ok);
      } finally {
        lab.tell(lab.type("kill $(cat follow.pid); cat follow.log follow.prom").screen());
      }
    }
  }

  private OutageLab boot(Outage.Kind kind) throws IOException {
    return new OutageLab(kind, reports, System.out);
  }

  private static void bringDeletedNamespaceBack(
      OutageLab lab, BackupCommands recover, String name) {
    lab.kubectl("master-0", "create", "namespace", "shop");
    lab.kubectl(
        "master-0",
        "-n",
        "shop",
        "create",
        "secret",
        "generic",
        "till",
        "--from-literal=text=kept");
    Instant before = awaitSaved(lab);
    lab.kubectl("master-0", "delete", "namespace", "shop");
    awaitSaved(lab);

    recover.expect(0, "backup list site.yaml", "restores ");
    recover.expect(
        0, "backup verify site.yaml --age-key key.txt", "level SERVED", "with changes up to");
    assertThat(
            BackupSite.typed(
                lab,
                "recover diff backups/%1$s backups/%1$s --age-key key.txt --at %2$s"
                    .formatted(name, before)))
        .contains("shop/till");
    BackupSite.typed(
        lab,
        "recover extract %s --site site.yaml --age-key key.txt --at %s -n shop --secrets -o shop.yaml"
            .formatted(name, before));
    lab.kubectl("master-0", "create", "-f", lab.folder().resolve("shop.yaml").toString());
    assertThat(
            lab.kubectl(
                "master-0", "-n", "shop", "get", "secret", "till", "-o=jsonpath={.data.text}"))
        .isEqualTo("a2VwdA==");
  }

  /** {@return a moment that has passed, and whose point has all writes before this call} */
  private static Instant awaitSaved(OutageLab lab) {
    long called = Instant.now().getEpochSecond();
    AtomicLong saved = new AtomicLong();
    lab.await(
        "a saved point",
        () -> {
          try {
            saved.set(
                Long.parseLong(
                    BackupCommands.find(
                        Files.readString(lab.folder().resolve("follow.prom")),
                        "timestamp_seconds\\{.*} (\\d+)")));
          } catch (IOException notYet) {
            throw new UncheckedIOException(notYet);
          }
          if (saved.get() <= called + 1 || saved.get() > Instant.now().getEpochSecond()) {
            throw new IllegalStateException(
                "the last one is of " + Instant.ofEpochSecond(saved.get()));
          }
        });
    return Instant.ofEpochSecond(saved.get());
  }

  /** Writes until the API server is gone. */
  private static void write(OutageLab lab, Map<String, Instant> acknowledged) {
    for (int i = 0; i < 10_000; i++) {
      lab.kubectl(
          "master-0",
          "create",
          "secret",
          "generic",
          "load-" + i,
          "--from-literal=text=v",
          "--request-timeout=20s");
      acknowledged.put("load-" + i, Instant.now());
    }
  }
}
