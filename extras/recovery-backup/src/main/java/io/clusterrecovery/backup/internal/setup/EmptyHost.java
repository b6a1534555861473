package io.clusterrecovery.backup.internal.setup;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.internal.shared.host.FileInstaller;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A new host, and the marks that its set-up leaves there. */
record EmptyHost(RemoteHost remote) {
  /** Has the marks, kubeadm's configuration, and the files that were replaced. */
  static final String FOLDER = "/var/lib/cluster-recovery/from-backup";

  static final String REPLACED = FOLDER + "/replaced";

  /** Long enough to pull images. */
  static final Duration LIMIT = Duration.ofMinutes(20);

  private static final String LOOK =
      NameLookup.FUNCTIONS + ToolFolders.IN_PATH + HostScripts.load(EmptyHost.class, "look.sh");

  private static final String DATA = HostScripts.load(EmptyHost.class, "data-directory.sh");
  private static final String IN_PATH =
      ToolFolders.IN_PATH + HostScripts.load(EmptyHost.class, "in-path.sh");

  /** The progress of the set-up. */
  enum Mark {
    /** Any part of a control plane on the host is the SDK's own. */
    BEGUN,
    /** The restore can follow. */
    READY,
    /** kubeadm's configuration has the old masters' taints. */
    TAINTS,
    /** The steps after the restore are done. */
    FINISHED
  }

  String name() {
    return labelOf(remote);
  }

  /** {@return the answers to questions such as {@code program:kubeadm}; see {@code look.sh}} */
  EmptyHostFacts look(String dataDirectory, Stream<String> questions) {
    return EmptyHostFacts.of(
        runScript(
                remote,
                "the look at the empty host",
                LOOK,
                Stream.concat(Stream.of(dataDirectory), questions).toArray(String[]::new))
            .out());
  }

  void install(List<MasterFile> files, Permissions permissions) {
    new FileInstaller(remote, REPLACED)
        .makeFolders(
            permissions.foldersOf(files).stream()
                .map(one -> new FileInstaller.Target(one.path(), one.mode(), one.owner()))
                .toList());
    files.stream().map(permissions::protect).forEach(this::install);
  }

  private void install(MasterFile file) {
    new FileInstaller(remote, REPLACED)
        .install(
            new FileInstaller.Target(file.path(), Integer.toOctalString(file.mode()), file.owner()),
            file.content());
  }

  /** Writes a file that only root can read. */
  void write(String path, String text) {
    install(new MasterFile(name(), path, 0600, "root:root", Secret.of(text)));
  }

  void makeDataDirectory(String path, String owner) {
    runScript(remote, "making etcd's data directory", DATA, path, owner);
  }

  /** {@return the command that runs a program as root} */
  static Command command(String... words) {
    return HostScripts.sh(IN_PATH, words).asRoot().limit(LIMIT);
  }

  CommandResult run(String action, String... words) {
    return runChecked(remote, action, command(words));
  }

  void mark(Mark mark, String sha256, RunId run) {
    write(path(mark), sha256 + " " + run + "\n");
  }

  /** {@return the run that has left a mark for that backup} */
  Optional<String> markedBy(Mark mark, String sha256) {
    return remote
        .read(path(mark))
        .map(bytes -> new String(bytes, UTF_8).strip())
        .filter(text -> text.startsWith(sha256 + " "))
        .map(text -> text.substring(sha256.length() + 1));
  }

  Optional<String> setUpBy(String sha256) {
    return markedBy(Mark.READY, sha256);
  }

  /** Takes the later marks back, for a set-up that begins anew. */
  void begin(String sha256, RunId run) {
    run(
        "removing the marks of an earlier set-up",
        "rm",
        "-f",
        "--",
        path(Mark.READY),
        path(Mark.TAINTS),
        path(Mark.FINISHED));
    mark(Mark.BEGUN, sha256, run);
  }

  /** A file named "begun" would make the folder pass for that of a restore. */
  static String path(Mark mark) {
    return FOLDER + "/set-up-" + mark.name().toLowerCase(Locale.ROOT);
  }
}
