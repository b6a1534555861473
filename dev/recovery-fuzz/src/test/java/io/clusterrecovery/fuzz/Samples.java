package io.clusterrecovery.fuzz;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** Ordinary input of each parser, some of it from the tests of other modules. */
final class Samples {
  private static final Path OWN = Path.of("src/test/samples");
  private static final Path FORMATS =
      Path.of("../../recovery-api/src/test/resources/io/clusterrecovery/version-1");

  private Samples() {}

  /** {@return the samples, after the parser has read each: what it loads for that is there then} */
  static List<byte[]> readBy(Parser parser) throws IOException {
    List<byte[]> samples = of(parser);
    for (byte[] sample : samples) {
      parser.read(sample);
    }
    return samples;
  }

  private static List<byte[]> of(Parser parser) throws IOException {
    return switch (parser) {
      case SNAPSHOT -> List.of(withoutChecksum());
      case OBJECT -> read(OWN, "deployment.pb", "widget.json");
      case LOG, LOG_HEAD -> read(OWN, "log.wal");
      case RAFT_SNAPSHOT -> read(OWN, "raft.snap");
      case UNIT -> read(OWN, "etcd.env");
      case MANIFEST -> read(OWN, "etcd.yaml");
      case CERTIFICATE -> read(OWN, "certificate.pem");
      case REQUEST -> read(OWN, "request.pem");
      case REPLY -> read(OWN, "reply.txt");
      case SSH_CONFIG -> read(OWN, "ssh_config");
      case SITE -> read(OWN, "site.yaml");
      case JOURNAL -> read(FORMATS, "killed.journal", "failed.journal");
      case PLAN -> read(FORMATS, "plan.json", "refusing-plan.json");
      case RUNBOOK_PLAN -> read(FORMATS, "runbook-plan.json");
    };
  }

  private static List<byte[]> read(Path folder, String... names) throws IOException {
    List<byte[]> samples = new ArrayList<>();
    for (String name : names) {
      samples.add(Files.readAllBytes(folder.resolve(name)));
    }
    return samples;
  }

  /** With its checksum, each changed snapshot would be refused before a page is read. */
  private static byte[] withoutChecksum() throws IOException {
    Path packed = Path.of("../../extras/recovery-cli/src/test/resources/snapshot.db.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
      byte[] whole = in.readAllBytes();
      return java.util.Arrays.copyOf(whole, whole.length / 512 * 512);
    }
  }
}
