package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.internal.client.DirectWay;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.time.Duration;
import java.util.Optional;

/** The way from the SDK's machine to the members of a model. Its calls take no time. */
record ModelDirectWay(ModelWorld world) implements DirectWay {
  @Override
  public boolean isOpen(Target target) {
    return ask(target).isPresent();
  }

  @Override
  public boolean greets(Target target) {
    synchronized (world) {
      return world.at(target.host()).filter(world::isReached).isPresent()
          && !world.lacks(Rule.SIGNS_OF_LIFE);
    }
  }

  @Override
  public Duration limit() {
    return Duration.ZERO;
  }

  @Override
  public Optional<Reply> ask(Target target) {
    synchronized (world) {
      return world
          .at(target.host())
          .filter(at -> world.isReached(at) && at.serves)
          .map(at ->
              new Reply(
                  target,
                  at.data().member(),
                  at.data().cluster(),
                  at.leader != null,
                  world.etcd().reads(at)));
    }
  }
}
