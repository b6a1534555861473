package io.clusterrecovery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.internal.machine.ChildJvm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Input at and beyond its limit, in a process with a heap of 256 MiB. */
@Tag("rest")
class SmallHeapTest {
  private static final String KUBECONFIG =
      """
      current-context: c
      contexts: [{name: c, context: {cluster: k, user: u}}]
      users: [{name: u, user: {%s}}]
      clusters:
      - {name: k, cluster: {server: 'http://127.0.0.1:1'}}
      """;

  @TempDir Path folder;

  @Test
  void inputs_inASmallHeap_areReadOrRefused() throws Exception {
    writeInputs();
    Process process =
        ChildJvm.of(
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + folder,
                Reader.class.getName())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .contains(
            "huge site file: exit 2",
            "the limit for a site file",
            "dense site file: exit 2",
            "huge kubeconfig: FILE_TOO_LARGE",
            "endless kubeconfig: FILE_TOO_LARGE",
            "dense kubeconfig: FILE_TOO_LARGE",
            "kubeconfig of a fleet: read",
            "huge token: FILE_UNREADABLE",
            "the limit for a key, token or certificate",
            "huge SSH configuration: FILE_TOO_LARGE",
            "empty lines in an SSH configuration: read",
            "dense plan: not a Plan",
            "xz -9: read");
    assertThat(process.waitFor()).isZero();
  }

  private void writeInputs() throws IOException {
    try (RandomAccessFile sparse = new RandomAccessFile(folder.resolve("huge").toFile(), "rw")) {
      sparse.setLength(3L << 30);
    }
    Files.writeString(folder.resolve("dense.yaml"), "masters: [" + "a,".repeat(130_000) + "]");
    Files.writeString(folder.resolve("dense"), "users:\n" + "- a\n".repeat(2_000_000));
    Files.writeString(folder.resolve("empty"), "\n".repeat(8_000_000));
    Files.writeString(folder.resolve("token"), KUBECONFIG.formatted("tokenFile: huge"));
    StringBuilder fleet = new StringBuilder(KUBECONFIG.formatted("token: t"));
    for (int i = 0; i < 1300; i++) {
      fleet.append(
          "- {name: k%d, cluster: {certificate-authority-data: %s}}\n"
              .formatted(i, "A".repeat(6000)));
    }
    Files.writeString(folder.resolve("fleet"), fleet);
    try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("/snapshot.db.gz"));
        OutputStream out = Files.newOutputStream(folder.resolve("s.xz"));
        OutputStream xz = new XZCompressorOutputStream(out)) {
      in.transferTo(xz);
    }
    declareLargestPreset(folder.resolve("s.xz"));
  }

  /** To pack with -9 takes 674 MiB, so the block's header only declares that dictionary. */
  private static void declareLargestPreset(Path xz) throws IOException {
    byte[] bytes = Files.readAllBytes(xz);
    bytes[16] = 28;
    CRC32 checksum = new CRC32();
    checksum.update(bytes, 12, 8);
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(20, (int) checksum.getValue());
    Files.write(xz, bytes);
  }

  /** Reads each input, and prints what came of it. */
  @SuppressWarnings("SystemOut") // the test reads it
  static final class Reader {
    private Reader() {}

    public static void main(String[] arguments) {
      System.out.println("huge site file: exit " + plan("huge"));
      System.out.println("dense site file: exit " + plan("dense.yaml"));
      read("huge kubeconfig", () -> KubeAccess.kubeconfig(Path.of("huge")).client());
      read("endless kubeconfig", () -> KubeAccess.kubeconfig(Path.of("/dev/zero")).client());
      read("dense kubeconfig", () -> KubeAccess.kubeconfig(Path.of("dense")).client());
      read("kubeconfig of a fleet", () -> KubeAccess.kubeconfig(Path.of("fleet")).client());
      read("huge token", () -> KubeAccess.kubeconfig(Path.of("token")).client());
      read("huge SSH configuration", () -> SshHost.fromConfig("h", Path.of("huge")).build());
      read(
          "empty lines in an SSH configuration",
          () -> SshHost.fromConfig("h", Path.of("empty")).build());
      read("dense plan", () -> Plan.fromJson("[" + "{},".repeat(10_000_000) + "{}]"));
      read("xz -9", () -> Snapshot.inspect(Path.of("s.xz")).release());
    }

    private static int plan(String site) {
      return Recover.commandLine(Path.of("")).execute("plan", site, "--lost=b,c", "--own-data");
    }

    private static void read(String input, Runnable reading) {
      try {
        reading.run();
        System.out.println(input + ": read");
      } catch (RecoveryException e) {
        System.out.println(input + ": " + e.code() + " " + e.found());
      } catch (IllegalArgumentException e) {
        System.out.println(input + ": " + e.getMessage());
      }
    }
  }
}
