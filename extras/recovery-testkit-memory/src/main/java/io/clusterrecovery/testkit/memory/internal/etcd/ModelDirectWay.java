package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.internal.client.DirectWay;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.util.Optional;

/** The way from the SDK's machine to the members of a model. Its calls take no time. */
record ModelDirectWay(ModelWorld world) implements DirectWay {
  @Override
  public boolean isOpen(Place place) {
    return ask(place).isPresent();
  }

  @Override
  public Optional<Reply> ask(Place place) {
    synchronized (world) {
      return world
          .at(place.host())
          .filter(at -> world.isReached(at) && at.serves)
          .map(
              at ->
                  new Reply(
                      place,
                      at.data().member(),
                      at.data().cluster(),
                      at.leader != null,
                      world.etcd().reads(at)));
    }
  }
}
