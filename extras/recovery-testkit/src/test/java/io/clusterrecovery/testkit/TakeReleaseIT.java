package io.clusterrecovery.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.clusterrecovery.testkit.internal.machine.Exec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code bin/lab-install --download} against a server on loopback. */
class TakeReleaseIT {
  private static final String SCRIPT = "tools/take-release";

  @TempDir private Path folder;
  private HttpServer server;
  private byte[] archive;

  @BeforeEach
  void serveAnArchiveWithTwoPrograms() throws IOException {
    Path bin = Files.createDirectories(folder.resolve("release/server/bin"));
    Files.writeString(bin.resolve("kubelet"), "a kubelet");
    Files.writeString(bin.resolve("kubeadm"), "a kubeadm");
    Path packed = folder.resolve("release.tar.gz");
    Exec.ok("tar", "-C", folder.toString(), "-czf", packed.toString(), "release");
    archive = Files.readAllBytes(packed);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/release.tar.gz",
        exchange -> {
          exchange.sendResponseHeaders(200, archive.length);
          exchange.getResponseBody().write(archive);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void take_listedRelease_hasTheProgramsAskedFor() throws IOException {
    Ran ran = take(sha512(archive), "kubelet");

    assertThat(ran.exit()).as(ran.out()).isZero();
    assertThat(into().resolve("kubelet")).isExecutable().hasContent("a kubelet");
    assertThat(into().resolve("kubeadm")).doesNotExist();
  }

  @Test
  void take_otherContent_isRefusedWithBothDigests() throws IOException {
    String expected = "0".repeat(128);

    Ran ran = take(expected, "kubelet");

    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out()).contains(sha512(archive), expected);
    assertThat(into()).isEmptyDirectory();
  }

  @Test
  void take_programThatTheReleaseLacks_isNamed() throws IOException {
    Ran ran = take(sha512(archive), "kubelet", "etcd");

    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out()).endsWith("lacks etcd\n");
  }

  @Test
  void take_partThatIsNotListed_asksNobody() throws IOException {
    server.stop(0);
    Path list = Files.writeString(folder.resolve("list"), "# nothing\n");

    Ran ran = run(list, "kubelet");

    assertThat(ran.exit()).isEqualTo(3);
    assertThat(ran.out()).isEmpty();
  }

  private Ran take(String digest, String... programs) throws IOException {
    String url = "http://127.0.0.1:%d/release.tar.gz".formatted(server.getAddress().getPort());
    String machine = Exec.ok("uname", "-m");
    String line = "kubernetes-1 %s %s %s\n".formatted(machine, url, digest);
    return run(Files.writeString(folder.resolve("list"), line, UTF_8), programs);
  }

  private Ran run(Path list, String... programs) throws IOException {
    List<String> command =
        new ArrayList<>(List.of(SCRIPT, list.toString(), "kubernetes-1", into().toString()));
    command.addAll(List.of(programs));
    return Exec.run(Duration.ofSeconds(30), new byte[0], command);
  }

  private Path into() throws IOException {
    return Files.createDirectories(folder.resolve("into"));
  }

  private static String sha512(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
