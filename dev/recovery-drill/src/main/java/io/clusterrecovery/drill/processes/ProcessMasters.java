package io.clusterrecovery.drill.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Master;
import io.clusterrecovery.drill.Tool;
import io.clusterrecovery.etcd.EtcdCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Five hosts: three with an etcd on each, and two to take the place of those that get lost. */
final class ProcessMasters implements AutoCloseable {
  private static final int FIRST_ADDRESS = 10;
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Duration CALL_LIMIT = Duration.ofSeconds(20);

  private final EtcdPrograms programs;
  private final ProcessEtcd etcd;
  private final List<FolderHost> hosts;
  private final String network;
  private final AtomicBoolean closed = new AtomicBoolean();

  ProcessMasters(EtcdPrograms programs, Path folder, String network) {
    this.programs = programs;
    this.etcd = new ProcessEtcd(programs);
    this.network = network;
    this.hosts =
        IntStream.range(0, 5).mapToObj(i -> "master-" + i).map(n -> host(n, folder)).toList();
  }

  /** Makes the hosts. Linux answers at every address of 127.0.0.0/8, so each has one of its own. */
  static ProcessMasters in(Path folder, Path programs) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    String network = "127.%d.%d.".formatted(random.nextInt(1, 255), random.nextInt(1, 255));
    EtcdPrograms etcd = new EtcdPrograms(programs, freePort(), freePort());
    return new ProcessMasters(etcd, folder, network);
  }

  private static FolderHost host(String name, Path folder) {
    try {
      return new FolderHost(name, Files.createDirectories(folder.resolve(name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return a port that is free at all addresses} */
  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ProcessEtcd etcd() {
    return etcd;
  }

  EtcdPrograms programs() {
    return programs;
  }

  /** {@return what the addresses of the hosts begin with} */
  String network() {
    return network;
  }

  int clientPort() {
    return programs.clientPort();
  }

  FolderHost host(int index) {
    return hosts.get(index);
  }

  Master master(int index) {
    return new Master(hosts.get(index).name(), address(index));
  }

  String address(int index) {
    return network + (FIRST_ADDRESS + index);
  }

  URI clientUrl(int index) {
    return URI.create("http://" + address(index) + ":" + programs.clientPort());
  }

  URI peerUrl(int index) {
    return URI.create("http://" + address(index) + ":" + programs.peerPort());
  }

  EtcdCluster cluster(int index) {
    return EtcdCluster.at(clientUrl(index)).build();
  }

  /**
   * Founds the cluster of the first three hosts, and returns when it takes writes. On a busy disk
   * that can take more than a minute.
   */
  void found() {
    String cluster =
        IntStream.range(0, 3)
            .mapToObj(i -> hosts.get(i).name() + "=" + peerUrl(i))
            .collect(Collectors.joining(","));
    for (int i = 0; i < 3; i++) {
      etcd.start(hosts.get(i), hosts.get(i).name(), peerUrl(i), cluster, "new");
    }
    try {
      etcdctl(0).run("endpoint", "health", "--dial-timeout=2m", "--command-timeout=2m");
    } catch (IllegalStateException e) {
      throw new IllegalStateException(
          "etcd did not start within two minutes; its last line: " + lastLine(hosts.get(0)), e);
    }
  }

  private static String lastLine(FolderHost host) {
    try (Stream<String> lines = Files.lines(host.folder().resolve("etcd.log"))) {
      return lines.reduce("none", (first, second) -> second);
    } catch (IOException e) {
      return "none";
    }
  }

  /** Ends etcd on a host, as a loss of power does. What the host had is not used again. */
  void lose(int index) {
    etcd.kill(hosts.get(index));
  }

  /** {@return {@code etcdctl}, talking to the etcds of these hosts} */
  Tool etcdctl(int... indexes) {
    String endpoints =
        IntStream.of(indexes)
            .mapToObj(i -> clientUrl(i).toString())
            .collect(Collectors.joining(","));
    return new Tool(programs.etcdctl(), Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", endpoints));
  }

  /** Writes a key through the HTTP door of the first etcd. */
  void put(String key, String value) {
    Base64.Encoder base64 = Base64.getEncoder();
    String body =
        "{\"key\":\"%s\",\"value\":\"%s\"}"
            .formatted(
                base64.encodeToString(key.getBytes(UTF_8)),
                base64.encodeToString(value.getBytes(UTF_8)));
    HttpRequest request =
        HttpRequest.newBuilder(clientUrl(0).resolve("/v3/kv/put"))
            .timeout(CALL_LIMIT)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> answer = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IllegalStateException("etcd did not take " + key + ": " + answer.body());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while writing " + key, e);
    }
  }

  /** Ends every etcd that was started. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      hosts.forEach(etcd::kill);
      leave();
    }
  }

  /** Closes the connections to the hosts. What runs there goes on. */
  void leave() {
    hosts.forEach(FolderHost::close);
  }
}
