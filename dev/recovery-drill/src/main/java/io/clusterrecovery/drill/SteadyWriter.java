package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.testkit.EtcdAccess;
import io.clusterrecovery.testkit.Lab;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Response;
import io.grpc.netty.GrpcSslContexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A client that writes to the survivor's etcd all the time: before the loss, while there is no
 * quorum, and after the restore. It keeps what etcd has acknowledged.
 */
final class SteadyWriter implements AutoCloseable {
  static final String CHECK = "acknowledged-writes";
  private static final String PREFIX = "/cluster-recovery-drill/";
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private record Write(String key, long cluster, long member) {}

  private final Client client;
  private final Thread thread;
  private final List<Write> acknowledged = new ArrayList<>();
  private int backedUp;

  private SteadyWriter(Client client) {
    this.client = client;
    this.thread = new Thread(this::write, "drill-writer");
    thread.setDaemon(true);
  }

  static SteadyWriter start(Lab lab) {
    EtcdAccess access = lab.etcd();
    URI survivor = access.endpoint(lab.host(DrillLab.SURVIVOR));
    try {
      SteadyWriter writer =
          new SteadyWriter(
              Client.builder()
                  .endpoints(survivor)
                  .retryMaxAttempts(0)
                  .sslContext(
                      GrpcSslContexts.forClient()
                          .trustManager(access.ca().toFile())
                          .keyManager(access.cert().toFile(), access.key().toFile())
                          .build())
                  .build());
      writer.thread.start();
      return writer;
    } catch (IOException e) {
      throw new UncheckedIOException("the drill's client cannot read its certificates", e);
    }
  }

  private void write() {
    try {
      for (int number = 1; !Thread.currentThread().isInterrupted(); number++) {
        String key = PREFIX + number;
        try {
          Response answer =
              client
                  .getKVClient()
                  .put(ByteSequence.from(key, UTF_8), ByteSequence.from(key, UTF_8))
                  .get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
          add(new Write(key, answer.getHeader().getClusterId(), answer.getHeader().getMemberId()));
        } catch (ExecutionException | TimeoutException e) {
          // Not acknowledged, so nothing is promised.
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void add(Write write) {
    acknowledged.add(write);
  }

  /** Called right before the backup is taken: it must hold what was acknowledged until now. */
  synchronized void backingUp() {
    backedUp = acknowledged.size();
  }

  /** Ends the writing, and looks up all that had to survive a restore from that source. */
  Check check(DrillOptions.Source source, Tool etcdctl) {
    close();
    Set<String> there =
        new HashSet<>(etcdctl.run("get", "--prefix", PREFIX, "--keys-only").lines().toList());
    List<Write> wanted = wanted(source);
    List<String> missing =
        wanted.stream().map(Write::key).filter(key -> !there.contains(key)).toList();
    int after = wanted.size() - backedUp;
    boolean ok = missing.isEmpty() && backedUp > 0 && after > 0;
    return new Check(
        CHECK,
        ok,
        "%d from before the loss, %d later; missing %s".formatted(backedUp, after, missing));
  }

  /**
   * A snapshot holds what was there when it was taken; a restore from it makes another member,
   * mostly under the old cluster's id. The survivor's own data holds all.
   */
  private synchronized List<Write> wanted(DrillOptions.Source source) {
    if (source == DrillOptions.Source.OWN_DATA) {
      return List.copyOf(acknowledged);
    }
    List<Write> wanted = new ArrayList<>(acknowledged.subList(0, backedUp));
    acknowledged.stream()
        .filter(write ->
            write.cluster() != acknowledged.get(0).cluster()
                || write.member() != acknowledged.get(0).member())
        .forEach(wanted::add);
    return List.copyOf(wanted);
  }

  @Override
  public void close() {
    thread.interrupt();
    client.close();
  }
}
