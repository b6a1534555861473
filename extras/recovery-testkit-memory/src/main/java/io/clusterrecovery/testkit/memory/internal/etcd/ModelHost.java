package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteFile;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TransferProgress;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.internal.client.DirectWay;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdConnector;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.HostWrites;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.LockProof;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.memory.internal.etcd.ModelWorld.Ends;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The way to a machine of the model, as the SDK has it. */
record ModelHost(ModelWorld world, Machine machine) implements RemoteHost, Labeled, EtcdConnector {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  /** Any other host fails as its first command would, such as one that is out of scope. */
  static ModelHost of(RemoteHost host) {
    if (host instanceof ModelHost model) {
      return model;
    }
    host.run(Command.of("true"));
    throw new IllegalArgumentException(host + " is no host of this cluster in memory");
  }

  @Override
  public String name() {
    return "host-" + label();
  }

  /** SSH and the site file know a host by its address, whoever has that by now. */
  @Override
  public String label() {
    return machine.neighbour
        ? world.machines().stream()
            .filter(own -> own.address().equals(machine.address()))
            .map(Machine::name)
            .findFirst()
            .orElse(machine.address())
        : machine.name();
  }

  /** Has something done there that takes a moment. */
  <T> T does(String what, Function<Machine, T> act) {
    return does(what, Command.of(what).asRoot(), act);
  }

  private <T> T does(String what, Command command, Function<Machine, T> act) {
    Optional<LockProof> proof = LockProof.of(name(), command);
    return world.call(
        machine,
        what,
        new Ends(LIMIT, unreachable(), broken()),
        at -> {
          proof.ifPresent(lock -> lock.requireIn(at.files.getOrDefault(LockEntry.FILE, "")));
          return Optional.of(act.apply(at));
        });
  }

  /** Starts slow work there, and waits as long as that takes. */
  void pause(String what, Function<SlowWork, Duration> starts) {
    world.slowWork.ifPresent(work -> world.pause(does(what, at -> starts.apply(work))));
  }

  private RuntimeException unreachable() {
    return new RefusedException(
        new Refusal(Code.HOST_UNREACHABLE, name() + " does not answer.", "Make it reachable."),
        null);
  }

  private RuntimeException broken() {
    return new StepFailedException(
        Code.CONNECTION_LOST,
        "The connection to " + name() + " broke.",
        List.of(),
        "whether the host did what it was told",
        "Run it again.",
        null);
  }

  @Override
  public CommandResult run(Command command) {
    String name = HostScripts.nameOf(command);
    Function<Machine, CommandResult> answer = at -> ModelShell.run(world, at, command);
    return name.equals(HealthAnswers.PREFLIGHT) || name.equals(HostWrites.SCRIPT_NAME)
        ? atOnce(name, answer)
        : does(name, command, answer);
  }

  @Override
  public Optional<byte[]> read(String path) {
    return atOnce(
        "read a file",
        at -> Optional.ofNullable(at.files.get(path)).map(text -> text.getBytes(UTF_8)));
  }

  /**
   * A {@code Fleet} reads the locks, checks the disks and runs the preflight. No scheduler can tell
   * when its threads wait, so these calls take no time.
   */
  private <T> T atOnce(String what, Function<Machine, T> look) {
    synchronized (world) {
      if (!world.isReached(machine)) {
        throw unreachable();
      }
      world.checkCall(machine, what, broken());
      return look.apply(machine);
    }
  }

  @Override
  public RemoteFile upload(Upload upload, Consumer<TransferProgress> progress) {
    pause("begin the upload", SlowWork::uploadStarts);
    byte[] content = bytes(upload.from());
    try {
      String sha256 = SnapshotFile.digest(content);
      does(
          "upload",
          at -> {
            if (at.full) {
              throw new RefusedException(
                  new Refusal(Code.DISK_FULL, name() + " has no room.", "Free some space."), null);
            }
            at.files.put(upload.to(), sha256);
            return sha256;
          });
      return new RemoteFile(upload.to(), content.length, sha256);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public DetachedCommand start(String job, Command command) {
    return new ModelJob(this, job).start(command);
  }

  @Override
  public Optional<DetachedCommand> find(String job) {
    ModelJob earlier = new ModelJob(this, job);
    return earlier.result().map(ended -> earlier);
  }

  @Override
  public RemoteFile download(String path, Path to, Consumer<TransferProgress> progress) {
    byte[] content = does("download", at -> DataAnswers.file(at, path));
    try {
      Files.write(to, content);
      String sha256 = SnapshotFile.digest(content);
      // A copy of a database is also kept as a safety snapshot, which ends with its checksum.
      List<String> digests = List.of(sha256, SnapshotFile.digest(BoltBytes.withTrailer(content)));
      does(
          "digest",
          at -> {
            DataAnswers.dataAt(at, path)
                .ifPresent(data ->
                    digests.forEach(digest -> world.keep(digest, data.stored().database())));
            return true;
          });
      return new RemoteFile(path, content.length, sha256);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("a test can write a file", e);
    }
  }

  @Override
  public EtcdClient connect(URI endpoint) {
    return new ModelClient(world, endpoint, Optional.of(machine));
  }

  @Override
  public Optional<DirectWay> directWay() {
    return world.routed ? Optional.of(new ModelDirectWay(world)) : Optional.empty();
  }

  @Override
  public Tunnel tunnel(String host, int port) {
    throw new UnsupportedOperationException("the model has no tunnels");
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return name();
  }
}
