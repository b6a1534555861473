package io.clusterrecovery.testkit.internal.aws;

import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A real server of S3 on 127.0.0.1: SeaweedFS, which {@code bin/lab-install --seaweedfs} has
 * installed. It checks signatures, and has versions and object lock.
 */
public final class SeaweedServer implements AutoCloseable {
  public static final String REGION = "us-east-1";

  /** The access key that may do everything. */
  public static final String ADMIN = "admin";

  /** The access key that may only list and read. */
  public static final String READER = "reader";

  /** The secret of both keys. */
  public static final String SECRET = "secret-4e07408562bedb8b";

  private static final String INSTALLED = "seaweedfs-4.18/usr/local/bin/weed";
  private static final Duration START_LIMIT = Duration.ofMinutes(1);
  private static final Duration END_LIMIT = Duration.ofSeconds(10);
  private static final int CALL_LIMIT_MILLIS = 10_000;
  private static final List<String> SERVICES = List.of("master", "volume", "filer", "s3");
  private static final String IDENTITIES =
      """
      {"identities": [
        {"name": "%1$s", "credentials": [{"accessKey": "%1$s", "secretKey": "%3$s"}],
         "actions": ["Admin", "Read", "Write", "List", "Tagging"]},
        {"name": "%2$s", "credentials": [{"accessKey": "%2$s", "secretKey": "%3$s"}],
         "actions": ["Read", "List"]}]}
      """
          .formatted(ADMIN, READER, SECRET);

  private final Process process;
  private final Map<String, Integer> ports;
  private boolean closed;

  private SeaweedServer(Process process, Map<String, Integer> ports) {
    this.process = process;
    this.ports = ports;
  }

  /** Starts a server with its data and its log in that folder, and returns when it answers. */
  public static SeaweedServer start(Path folder) {
    Path program = LabPaths.cache().resolve(INSTALLED);
    if (!Files.isExecutable(program)) {
      throw new IllegalStateException(
          "SeaweedFS is missing: run bin/lab-install --processes --seaweedfs");
    }
    try {
      Path log = Files.createDirectories(folder).resolve("seaweedfs.log");
      Map<String, Integer> ports = freePorts();
      ProcessBuilder builder = new ProcessBuilder(command(program, folder, ports));
      builder.environment().clear();
      builder.environment().put("HOME", folder.toString());
      builder.environment().put("TMPDIR", folder.toString());
      // A new master waits 13 s before it adds a bucket's second volume, and the first put with it.
      builder.environment().put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
      builder.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
      SeaweedServer server = new SeaweedServer(builder.start(), ports);
      Runtime.getRuntime().addShutdownHook(new Thread(server::close, "end-of-seaweedfs"));
      Await.holds(START_LIMIT, () -> !server.process.isAlive() || server.answers());
      if (!server.answers()) {
        server.close();
        throw new IllegalStateException("SeaweedFS does not answer:\n" + Files.readString(log));
      }
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + program, e);
    }
  }

  public URI endpoint() {
    return address("s3");
  }

  /** {@return the variables that give a child process the admin's key, and no other source} */
  public Map<String, String> environment() {
    return Map.of(
        "AWS_ACCESS_KEY_ID", ADMIN,
        "AWS_SECRET_ACCESS_KEY", SECRET,
        "AWS_REGION", REGION,
        "AWS_EC2_METADATA_DISABLED", "true");
  }

  /** Makes a bucket without versions, for tests that have no client of S3. */
  public void createBucket(String name) {
    // To SeaweedFS, each folder below /buckets of its filer is a bucket.
    int status = status("POST", address("filer").resolve("/buckets/" + name + "/"));
    if (status != HttpURLConnection.HTTP_CREATED) {
      throw new IllegalStateException("the bucket %s was not made: %s".formatted(name, status));
    }
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    process.destroyForcibly();
    Await.holds(END_LIMIT, () -> !process.isAlive());
    // SeaweedFS 4.18 has no option for the place of these sockets.
    for (String service : SERVICES) {
      String socket =
          "seaweedfs-%s-grpc-%s.sock".formatted(service, ports.get(service + ".port.grpc"));
      try {
        Files.deleteIfExists(Path.of("/tmp", socket));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static List<String> command(Path program, Path folder, Map<String, Integer> ports)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "server",
                "-dir=" + Files.createDirectories(folder.resolve("data")),
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=400",
                "-volume.minFreeSpace=0",
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.localSocket=s3.sock",
                "-s3.port.iceberg=0",
                "-s3.config=" + Files.writeString(folder.resolve("s3.json"), IDENTITIES)));
    ports.forEach((option, port) -> command.add("-%s=%s".formatted(option, port)));
    return command;
  }

  /** {@return different ports, by the options that take them} */
  private static Map<String, Integer> freePorts() throws IOException {
    Map<String, Integer> ports = new HashMap<>();
    List<ServerSocket> held = new ArrayList<>();
    try {
      for (String service : SERVICES) {
        for (String option : List.of(".port", ".port.grpc")) {
          ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
          held.add(socket);
          ports.put(service + option, socket.getLocalPort());
        }
      }
      return ports;
    } finally {
      for (ServerSocket socket : held) {
        socket.close();
      }
    }
  }

  private URI address(String service) {
    return URI.create("http://127.0.0.1:" + ports.get(service + ".port"));
  }

  private boolean answers() {
    return status("GET", endpoint().resolve("/status")) == HttpURLConnection.HTTP_OK;
  }

  /** {@return the status of the answer; 0 if there is none} */
  private static int status(String method, URI uri) {
    try {
      HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      request.setConnectTimeout(CALL_LIMIT_MILLIS);
      request.setReadTimeout(CALL_LIMIT_MILLIS);
      request.setRequestMethod(method);
      try {
        return request.getResponseCode();
      } finally {
        request.disconnect();
      }
    } catch (IOException e) {
      return 0;
    }
  }
}
