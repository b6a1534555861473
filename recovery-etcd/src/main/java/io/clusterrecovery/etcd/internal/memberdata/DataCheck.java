package io.clusterrecovery.etcd.internal.memberdata;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.LogLine;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.storage.WalCheck;
import io.clusterrecovery.etcd.internal.storage.WalCommit;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Whether etcd can start with the data on a host.
 *
 * <p>The check reads the newest file of the log and the pages of the database that name members and
 * revision; of a small database it reads all pages. For damage elsewhere it goes by the line that
 * etcd has crashed with.
 *
 * @param evidence what shows the damage, or why the data was not read; empty for sound data
 * @param open whether a running etcd has the log open, and so has read it
 * @param owner whose data it is
 * @param database the database, if it can be read
 * @param index the highest raft index that the data knows to be committed
 * @param unread why the database was not read, although nothing shows that it is absent or damaged
 */
public record DataCheck(
    Data data,
    String evidence,
    boolean open,
    Optional<WalHead> owner,
    Optional<HostDatabase> database,
    long index,
    Optional<String> unread) {

  /** The data of an etcd that answers. */
  public static final DataCheck RUNNING =
      new DataCheck(Data.SOUND, "", true, Optional.empty(), Optional.empty(), 0, Optional.empty());

  /** The host has no unit or manifest that names a data directory. */
  public static final DataCheck NO_DIRECTORY = unknown("the data directory is unknown");

  /** So much takes about a second to fetch. */
  private static final long WALKED_WHOLE = 16L << 20;

  /** An etcd that crashes has its log open for a moment at each start. */
  private static final int LOOKS = 3;

  private static final Duration ROUNDING = Duration.ofSeconds(2);

  /** The findings in the log's newest file. */
  private record Log(Optional<WalHead> owner, WalCheck check, long commit) {}

  /** The result of reading a file: its content, or its damage, or another failure. */
  private record Attempt<T>(Optional<T> value, boolean damaged, String why) {
    Optional<String> failure() {
      return value.isEmpty() && !damaged ? Optional.of(why) : Optional.empty();
    }
  }

  public static DataCheck unknown(String why) {
    return without(Data.UNKNOWN, why);
  }

  private static DataCheck without(Data data, String why) {
    return new DataCheck(
        data,
        why,
        false,
        Optional.empty(),
        Optional.empty(),
        0,
        data == Data.UNKNOWN ? Optional.of(why) : Optional.empty());
  }

  /** Looks, without changing anything. Never throws for what is wrong on the host. */
  public static DataCheck of(RemoteHost host, RestoreMethod method, Supplier<EtcdLog> log) {
    return of(host, () -> method.dataDirectory(host), log);
  }

  /** Likewise, in the directory that the caller finds. */
  public static DataCheck of(
      RemoteHost host, Supplier<Optional<String>> directory, Supplier<EtcdLog> log) {
    try {
      return directory.get().map(path -> of(host, path, log)).orElse(NO_DIRECTORY);
    } catch (RecoveryException e) {
      return unknown(e.found());
    }
  }

  /** {@return whether the check finds the data broken} Does not read data that an etcd runs on. */
  public static boolean findsBroken(RemoteHost host, String directory, Supplier<EtcdLog> log) {
    return Reading.of(() -> !isOpen(host, directory) && of(host, directory, log).data().isBroken())
        .orNote("whether the data on " + labelOf(host) + " is damaged")
        .orElse(false);
  }

  private static DataCheck of(RemoteHost host, String directory, Supplier<EtcdLog> etcdLog) {
    Optional<String> logDirectory = EtcdInstance.logDirectory(host, directory);
    DataFiles files =
        DataFiles.on(host, directory, logDirectory.orElse(directory + DataFiles.USUAL_LOG));
    if (files.log().isEmpty() && !files.hasDatabase()) {
      return without(Data.NONE, directory + " has no data");
    }
    if (isOpen(host, directory)) {
      return ofRunning(host, directory, files);
    }
    CompletableFuture<Attempt<HostDatabase>> reading =
        Concurrently.start(() -> database(host, directory, files));
    boolean lost = logDirectory.isPresent() || files.hasLogFolder();
    String missing =
        lost
            ? "there is no log"
            : directory
                + " has no log, and the SDK cannot tell whether wal-dir names another folder";
    Attempt<Log> log =
        files
            .log()
            .map(path -> log(host, path))
            .orElse(new Attempt<>(Optional.empty(), lost, missing));
    DataCheck read = judged(Concurrently.join(reading), log, files);
    return read.data().isBroken() ? read : read.after(etcdLog.get().fatal(), files.changed());
  }

  /**
   * {@return whether an etcd stays running on the data in a directory}
   *
   * @throws RecoveryException if each search for its process fails
   */
  public static boolean isOpen(RemoteHost host, String directory) {
    List<EtcdProcesses> looks =
        Stream.generate(() -> EtcdProcesses.at(host, Optional.of(directory)))
            .limit(LOOKS)
            .takeWhile(EtcdProcesses::mayHaveDataOpen)
            .toList();
    if (looks.size() == LOOKS && looks.stream().noneMatch(look -> look.failure().isEmpty())) {
      throw new RefusedException(
          List.of(looks.get(0).refusalIfFailed(labelOf(host)).orElseThrow()));
    }
    return looks.size() == LOOKS;
  }

  /** {@return whether a member stays running on a host, also with data in another directory} */
  public static boolean staysRunning(RemoteHost host, String directory, EtcdMember member) {
    return IntStream.range(0, LOOKS)
        .allMatch(look -> EtcdProcesses.at(host, Optional.of(directory)).mayRun(member));
  }

  private static DataCheck ofRunning(RemoteHost host, String directory, DataFiles files) {
    Attempt<HostDatabase> read = attempt(() -> HostDatabase.read(host, directory));
    Optional<HostDatabase> database = read.value();
    return new DataCheck(
        Data.SOUND,
        "",
        true,
        files.findOwner(),
        database,
        database.map(HostDatabase::consistentIndex).orElse(0L),
        read.failure());
  }

  private static Attempt<HostDatabase> database(
      RemoteHost host, String directory, DataFiles files) {
    if (!files.hasDatabase()) {
      return new Attempt<>(Optional.empty(), true, "there is no database");
    }
    return attempt(() -> {
      HostDatabase database = HostDatabase.read(host, directory);
      if (database.size() <= WALKED_WHOLE) {
        HostDatabase.checkPages(host, directory);
      }
      return database;
    });
  }

  private static Attempt<Log> log(RemoteHost host, String path) {
    Attempt<Log> read = attempt(() -> LogCopy.read(host, path, DataCheck::log));
    return read.value()
        .flatMap(log ->
            log.owner().isEmpty()
                ? Optional.of("it does not name its member")
                : log.check().damage())
        .map(damage -> new Attempt<>(read.value(), true, damage))
        .orElse(read);
  }

  private static Log log(byte[] file) {
    return new Log(
        attempt(() -> WalHead.of(file)).value(),
        WalCheck.of(file),
        WalCommit.of(ByteBuffer.wrap(file)));
  }

  private static <T> Attempt<T> attempt(SteadyRead.Reading<T> reading) {
    try {
      return new Attempt<>(Optional.of(reading.read()), false, "");
    } catch (IOException | RecoveryException e) {
      return new Attempt<>(Optional.empty(), SteadyRead.provesDamage(e), FailureText.of(e));
    }
  }

  private static DataCheck judged(
      Attempt<HostDatabase> database, Attempt<Log> log, DataFiles files) {
    long applied = database.value().map(HostDatabase::consistentIndex).orElse(0L);
    long commit = log.value().map(Log::commit).orElse(0L);
    DataCheck sound =
        new DataCheck(
            Data.SOUND,
            "",
            false,
            // The first bytes name the owner too, so a failed download does not hide it.
            log.failure().isPresent() ? files.findOwner() : log.value().flatMap(Log::owner),
            database.value(),
            Math.max(applied, commit),
            database.failure());
    if (database.damaged()) {
      return sound.with(Data.DATABASE_DAMAGED, "member/snap/db: " + database.why());
    }
    if (log.damaged()) {
      return sound.with(
          Data.LOG_DAMAGED,
          "member/wal: "
              + log.why()
              + database.failure().map("; member/snap/db was not read: "::concat).orElse(""));
    }
    if (database.value().isEmpty() || log.value().isEmpty()) {
      return sound.with(Data.UNKNOWN, database.why().isEmpty() ? log.why() : database.why());
    }
    // etcd replays the log from its last raft snapshot on (RecoverSnapshotBackend in
    // server/storage/backend.go), unless it has a database of that index from the leader.
    long snapshot = log.value().get().check().snapshotIndex();
    boolean gap =
        snapshot > applied
            && snapshot <= commit
            && !files.received().contains(HexFormat.of().toHexDigits(snapshot) + ".snap.db");
    return gap
        ? sound.with(
            Data.OUT_OF_STEP,
            "the database is at raft index %s, and the log needs %s".formatted(applied, snapshot))
        : sound;
  }

  /** A crash says nothing of files that somebody has replaced since. */
  private DataCheck after(Optional<LogLine> fatal, Instant changed) {
    return fatal
        .filter(line -> !changed.isAfter(line.at().plus(ROUNDING)))
        .flatMap(EtcdLog::damage)
        .map(damage -> with(damage, "etcd has crashed on this data"))
        .orElse(this);
  }

  private DataCheck with(Data found, String why) {
    return new DataCheck(
        found,
        why,
        open,
        owner,
        found == Data.DATABASE_DAMAGED ? Optional.empty() : database,
        index,
        found != Data.DATABASE_DAMAGED ? unread : Optional.empty());
  }

  /** {@return the newest revision; 0 if the database cannot be read} */
  public long revision() {
    return database.map(HostDatabase::revision).orElse(0L);
  }
}
