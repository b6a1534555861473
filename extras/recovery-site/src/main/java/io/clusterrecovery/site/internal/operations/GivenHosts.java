package io.clusterrecovery.site.internal.operations;

import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import java.util.List;
import java.util.Optional;

/** Finds the masters that a caller has given, so that one runbook serves for both kinds. */
public record GivenHosts(List<Master> masters) implements Provisioner {
  @Override
  public Optional<Master> find(String name) {
    return masters.stream().filter(master -> master.name().equals(name)).findFirst();
  }

  @Override
  public Master make(String name) {
    throw new IllegalStateException(name + " was not given");
  }
}
