package io.clusterrecovery.bench;

import io.clusterrecovery.Clock;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.backup.FolderStore;
import io.clusterrecovery.backup.S3Store;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.testkit.internal.aws.SeaweedServer;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Saved changes: their merge into a snapshot against their replay into etcd, and the follower's
 * load.
 */
final class FollowBench implements Benchmark {
  private static final String MERGE =
      "a snapshot of a million changes in a folder, whole process, against a replay";
  private static final String S3 = "the same from S3 with 25 ms a call";
  private static final String HEAP = "follower at 1,000 changes a second, heap at its fullest";
  private static final String LAG =
      "follower at 1,000 changes a second, longest time between two points";

  /** A whole replay takes many minutes, and each revision as long as the next. */
  private static final int REPLAYED = 20_000;

  @Override
  public List<String> programs() {
    return List.of("age", "openssl");
  }

  @Override
  public List<Measurement> run(BenchOptions options, Consumer<String> tell) throws Exception {
    List<Measurement> results = new ArrayList<>();
    try (BackupStage stage = BackupStage.open(new BenchSnapshot(tell).of(1));
        Client etcd = stage.client()) {
      if (options.wants(MERGE) || options.wants(S3)) {
        stage.run(BackupOnce.Job.TAKE);
        tell.accept("writing a day's segments");
        Path folder = stage.folder();
        new BusyDay()
            .writeOn(
                stage.backup(),
                Files.readString(folder.resolve("recipient.txt")).strip(),
                SigningKey.read(folder.resolve("signing.pem")));
      }
      if (options.wants(MERGE)) {
        results.add(
            new Duel(new Figure(MERGE, "s", Goal.share(0.1)), options.rounds(), tell)
                .between(
                    () -> stage.run(FollowOnce.class, FollowOnce.FOLDER).seconds(),
                    () -> replay(etcd)));
      }
      if (options.wants(S3)) {
        try (SeaweedServer server = SeaweedServer.start(stage.folder().resolve("s3"))) {
          tell.accept("copying them to S3");
          upload(stage.folder().resolve(BackupOnce.STORE), server);
          results.add(
              new Duel(new Figure(S3, "s", Goal.most(60)), options.rounds(), tell)
                  .alone(
                      () -> stage.run(FollowOnce.class, server.endpoint().toString()).seconds()));
        }
      }
      if (options.wants(HEAP) || options.wants(LAG)) {
        stage.run(BackupOnce.Job.TAKE);
        BackupStage.Use use = followUnderLoad(stage, etcd, tell);
        double lag = Long.parseLong(Files.readString(stage.folder().resolve(FollowOnce.LAG))) / 1e3;
        results.add(
            new Duel(new Figure(HEAP, "MiB", Goal.most(BackupStage.HEAP_MEBIBYTES)), 1, tell)
                .alone(use::heap));
        results.add(new Duel(new Figure(LAG, "s", Goal.most(10)), 1, tell).alone(() -> lag));
      }
    }
    return results;
  }

  /** {@return the seconds for all changes} Revisions keep their order only one after the other. */
  private static double replay(Client etcd) throws Exception {
    BusyDay day = new BusyDay();
    double seconds =
        Timed.seconds(
                () -> {
                  for (int i = 0; i < REPLAYED; i++) {
                    put(etcd, day).get();
                  }
                })
            .measure();
    return seconds * BusyDay.CHANGES / REPLAYED;
  }

  private static CompletableFuture<?> put(Client etcd, BusyDay day) {
    KeyValue change = day.next(0);
    return etcd.getKVClient()
        .put(ByteSequence.from(change.getKey()), ByteSequence.from(change.getValue()));
  }

  private static BackupStage.Use followUnderLoad(
      BackupStage stage, Client etcd, Consumer<String> tell) throws InterruptedException {
    CompletableFuture<BackupStage.Use> follower =
        Concurrently.start(() -> stage.run(FollowOnce.class, FollowOnce.FOLLOW));
    BusyDay day = new BusyDay();
    Clock clock = Clock.system();
    Duration start = clock.elapsed();
    long written = 0;
    while (!follower.isDone()) {
      Stream.generate(() -> put(etcd, day)).limit(100).toList().forEach(CompletableFuture::join);
      written += 100;
      Duration early = start.plusMillis(written).minus(clock.elapsed());
      if (early.isPositive()) {
        clock.pause(early);
      }
    }
    tell.accept(
        "etcd took %s changes a second"
            .formatted(1000 * written / clock.elapsed().minus(start).toMillis()));
    return Concurrently.join(follower);
  }

  private static void upload(Path folder, SeaweedServer server) {
    server.createBucket("bench");
    FolderStore from = FolderStore.at(folder);
    try (S3Store s3 = FollowOnce.s3At(server.endpoint())) {
      copy(from, s3);
      copy(from.changes(), s3.changes());
    }
  }

  private static void copy(BackupStore from, BackupStore to) {
    from.list().parallelStream()
        .forEach(file -> {
          try (InputStream in = from.read(file.name());
              BackupStore.Draft draft = to.create(file.name())) {
            in.transferTo(draft.stream());
            draft.publish();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
