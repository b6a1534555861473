package io.clusterrecovery.ssh.internal.transfer;

import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.shell.Reply;
import io.clusterrecovery.ssh.internal.shell.Script;
import io.clusterrecovery.ssh.internal.shell.Scripts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A file of a host, as it was found.
 *
 * @param path its path
 * @param size how large it is
 * @param identity tells it from all others
 * @param machine the host's own id
 * @param sample what packing does to it
 */
record RemoteSource(String path, long size, String identity, String machine, PackSample sample) {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** Looks at a file; refuses what is none. */
  static RemoteSource look(String path, Scripts scripts, Failures failures) {
    String bytes = Integer.toString(PackSample.SIZE);
    Reply found = scripts.ask("checking " + path, Script.SURVEY, LIMIT, path, bytes);
    if (!found.get("kind").equals("file")) {
      throw failures.refused(
          Code.FILE_UNREADABLE,
          path
              + (found.get("kind").equals("absent")
                  ? " does not exist."
                  : " is not a regular file."),
          "Use the path of an existing regular file.");
    }
    long size = found.number("size");
    return new RemoteSource(
        path, size, found.get("identity"), found.get("machine"), sample(found, size));
  }

  /** {@return what tells this content from what was there at other times, and elsewhere} */
  String key() {
    byte[] text = (machine + ":" + path + ":" + identity).getBytes(StandardCharsets.UTF_8);
    return Sha256.hex(text, 16);
  }

  /** {@return its digest, computed there unless it is known; empty if the file changes} */
  String sha256(Scripts scripts, KnownDigests known) {
    String name = machine + ":" + path;
    Optional<String> remembered = known.find(name, machine.isEmpty() ? "" : identity);
    if (remembered.isPresent()) {
      return remembered.get();
    }
    Duration limit = TransferWatch.digestLimit(size);
    Reply told = scripts.ask("reading " + path, Script.DIGEST, limit, path);
    if (!told.get("identity").equals(identity)) {
      return "";
    }
    known.remember(name, machine.isEmpty() ? "" : identity, told.get("sha256"), size);
    return told.get("sha256");
  }

  private static PackSample sample(Reply found, long size) {
    Compression compression = Compression.best(List.of(found.get("packer")));
    double taken = Math.min(size, PackSample.SIZE);
    return compression == Compression.NONE
        ? PackSample.USELESS
        : new PackSample(
            compression,
            taken / Math.max(1, found.number("packed")),
            taken * 1e9 / Math.max(1, found.number("nanos")));
  }
}
