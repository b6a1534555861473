package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;

/** A real etcd keeps what the model keeps. */
// Takes about 60 s: members are killed, and each time the others wait for an election.
class RealEtcdIT extends EtcdContract {
  @TempDir Path folder;

  @Override
  void with(Body test) throws Exception {
    try (Processes etcd = new Processes(folder)) {
      test.run(etcd);
    }
  }

  /** Etcds on the loopback address. */
  private static final class Processes implements EtcdUnderTest, AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final Path folder;
    private final Map<String, Process> running = new HashMap<>();
    private final Map<String, URI> clients = new HashMap<>();
    private final Map<String, URI> peers = new HashMap<>();

    Processes(Path folder) {
      this.folder = folder;
    }

    private static URI freeUrl() {
      try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        return URI.create("http://127.0.0.1:" + socket.getLocalPort());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static String binary(String name) {
      return LabPaths.etcd(LabPaths.ETCD_VERSION).resolve("usr/local/bin/" + name).toString();
    }

    private static void succeed(String... command) throws Exception {
      Process ran = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(ran.getInputStream().readAllBytes(), UTF_8);
      assertThat(ran.waitFor()).as(output).isZero();
    }

    @Override
    public URI peerUrl(String name) {
      return peers.computeIfAbsent(name, any -> freeUrl());
    }

    private URI clientUrl(String name) {
      return clients.computeIfAbsent(name, any -> freeUrl());
    }

    @Override
    public void found(String... names) throws IOException {
      String cluster =
          Arrays.stream(names).map(n -> n + "=" + peerUrl(n)).collect(Collectors.joining(","));
      for (String name : names) {
        run(name, "--initial-cluster=" + cluster, "--initial-cluster-state=new");
      }
    }

    private void run(String name, String... more) throws IOException {
      List<String> command =
          new ArrayList<>(
              List.of(
                  binary("etcd"),
                  "--unsafe-no-fsync",
                  "--name=" + name,
                  "--data-dir=" + data(name),
                  "--listen-client-urls=" + clientUrl(name),
                  "--advertise-client-urls=" + clientUrl(name),
                  "--listen-peer-urls=" + peerUrl(name),
                  "--initial-advertise-peer-urls=" + peerUrl(name)));
      command.addAll(List.of(more));
      ProcessBuilder etcd = new ProcessBuilder(command).redirectErrorStream(true);
      Path log = folder.resolve(name + ".log");
      running.put(
          name, etcd.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start());
    }

    private Path data(String name) {
      return folder.resolve(name);
    }

    @Override
    public EtcdClient client(String name) {
      EtcdCluster cluster = EtcdCluster.at(clientUrl(name)).build();
      return EtcdEndpoints.of(cluster).connect(clientUrl(name));
    }

    @Override
    public void kill(String name) {
      Optional.ofNullable(running.remove(name))
          .ifPresent(etcd -> etcd.destroyForcibly().onExit().join());
    }

    @Override
    public void start(String name) throws IOException {
      run(name);
    }

    @Override
    public void join(String name, List<String> cluster) throws IOException {
      run(
          name,
          "--initial-cluster=" + String.join(",", cluster),
          "--initial-cluster-state=existing");
    }

    private Path snapshot(String name) {
      return folder.resolve(name + ".db");
    }

    @Override
    public void save(String name) throws IOException {
      try (OutputStream to = Files.newOutputStream(snapshot(name));
          EtcdClient client = client(name)) {
        client.snapshot(Duration.ofSeconds(30)).content().transferTo(to);
      }
    }

    @Override
    public void restore(String name, long bump) throws Exception {
      Files.move(data(name), folder.resolve("old-" + name));
      succeed(
          binary("etcdutl"),
          "snapshot",
          "restore",
          snapshot(name).toString(),
          "--data-dir=" + data(name),
          "--name=" + name,
          "--initial-cluster=" + name + "=" + peerUrl(name),
          "--initial-advertise-peer-urls=" + peerUrl(name),
          "--initial-cluster-token=restored",
          "--bump-revision=" + bump,
          "--mark-compacted");
      run(name);
    }

    @Override
    public void forceNewCluster(String name) throws IOException {
      run(name, "--force-new-cluster");
    }

    @Override
    public void pause() {
      LockSupport.parkNanos(PAUSE.toNanos());
    }

    @Override
    public void close() {
      List.copyOf(running.keySet()).forEach(this::kill);
    }
  }
}
