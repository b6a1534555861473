package io.clusterrecovery.etcd.internal.caches;

import io.clusterrecovery.etcd.internal.caches.CachingProcesses.CachingProcess;
import io.clusterrecovery.etcd.internal.caches.Supervisor.Kind;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import java.util.Optional;

/**
 * A unit or a pod that caches etcd's content and can be started anew.
 *
 * @param program what it runs, where that is known
 * @param keeper the unit; or the pod, by its program's usual name
 * @param fromApi whether it is a pod that a restarted kubelet can learn of only from the API
 */
public record CacheHolder(Optional<CachingProgram> program, Supervisor keeper, boolean fromApi) {

  public static CacheHolder unit(String name) {
    Supervisor unit = Supervisor.unit(name);
    return new CacheHolder(CachingProgram.named(unit.name()), unit, false);
  }

  static CacheHolder pod(CachingProgram program) {
    return new CacheHolder(Optional.of(program), Supervisor.pod(program.program()), false);
  }

  public static CacheHolder of(CachingProcess process) {
    Supervisor keeper =
        process.keeper().kind() == Kind.POD ? pod(process.program()).keeper() : process.keeper();
    return new CacheHolder(Optional.of(process.program()), keeper, process.fromApi());
  }

  public boolean isPod() {
    return keeper.kind() == Kind.POD;
  }

  public boolean isStaticPod() {
    return isPod() && !fromApi;
  }

  /** Whether it changes the cluster by itself, to make it as its objects say. */
  public boolean isController() {
    return program.filter(CachingProgram::isController).isPresent();
  }

  /** {@return its unit's name, without {@code .service}} */
  public String unitName() {
    return keeper.name();
  }

  public boolean runs(CachingProgram one) {
    return program.filter(one::equals).isPresent();
  }

  boolean holds(CachingProcess process) {
    return of(process).keeper().equals(keeper);
  }

  /** The end of the id of its restart; the name of a unit has no slash. */
  String id() {
    return isPod() ? "pod/" + keeper.name() : keeper.name();
  }

  /** The restarted program, in words. */
  String label() {
    return isPod() ? "the pod of " + keeper.name() : keeper.name();
  }
}
