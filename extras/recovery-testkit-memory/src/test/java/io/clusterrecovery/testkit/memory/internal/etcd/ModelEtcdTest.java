package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.internal.client.EtcdClient;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;

/** The model of etcd keeps what a real one keeps. */
@NullUnmarked
class ModelEtcdTest extends EtcdContract {

  @Override
  void with(Body test) throws Exception {
    World world = new World(new Random(0), 2, Set.of());
    world.faults().calm();
    AtomicReference<Throwable> thrown = new AtomicReference<>();
    world
        .scheduler()
        .run(
            new Program("contract"),
            () -> {
              try {
                test.run(new Modelled(world, new HashMap<>()));
              } catch (Throwable e) {
                thrown.set(e);
              }
            });
    if (thrown.get() != null) {
      throw new AssertionError(String.join("\n", world.told()), thrown.get());
    }
  }

  /** A manual change goes through a call, like any other. */
  private record Modelled(World world, Map<String, Agreed> snapshots) implements EtcdUnderTest {

    private void does(String what, String name, Consumer<Machine> change) {
      world
          .host(name)
          .does(
              what,
              at -> {
                change.accept(at);
                return true;
              });
    }

    @Override
    public void found(String... names) {
      List<Machine> founders = Arrays.stream(names).map(world::machine).toList();
      does("found", names[0], at -> world.etcd().found(founders));
    }

    @Override
    public URI peerUrl(String name) {
      return world.machine(name).peerUrl();
    }

    @Override
    public EtcdClient client(String name) {
      return new ModelClient(world, world.machine(name).clientUrl());
    }

    @Override
    public void kill(String name) {
      does("kill", name, world.etcd()::stop);
    }

    @Override
    public void start(String name) {
      does("start", name, world.etcd()::start);
    }

    @Override
    public void join(String name, List<String> cluster) {
      does("join", name, at -> world.etcd().join(at, cluster));
    }

    @Override
    public void save(String name) {
      snapshots.put(name, world.machine(name).data.agreed());
    }

    @Override
    public void restore(String name, long bump) {
      does(
          "restore",
          name,
          at -> {
            at.data = world.etcd().restored(snapshots.get(name), at, bump);
            world.etcd().start(at);
          });
    }

    @Override
    public void forceNewCluster(String name) {
      does(
          "force a new cluster",
          name,
          at -> {
            at.data = world.etcd().forced(at.data);
            world.etcd().start(at);
          });
    }

    @Override
    public void pause() {
      world.scheduler().pause(Duration.ofSeconds(1));
    }
  }
}
