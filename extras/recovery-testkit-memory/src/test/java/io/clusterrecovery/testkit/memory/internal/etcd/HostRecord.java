package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.MemberHealth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullUnmarked;

/**
 * Everything on a machine that a command can change, except the copies of journals.
 *
 * @param fence the folder of the run that has fenced it; empty without a fence
 */
@NullUnmarked
record HostRecord(
    boolean on,
    Data data,
    MemberHealth.Data condition,
    boolean runs,
    boolean enabled,
    boolean blocked,
    String fence,
    Set<String> kept,
    Map<String, String> files) {
  static HostRecord of(Machine at) {
    return new HostRecord(
        at.on,
        at.data,
        at.condition,
        at.runs,
        at.enabled,
        at.blocked,
        at.fenced ? at.fencedBy : "",
        Set.copyOf(at.kept.keySet()),
        at.files.entrySet().stream()
            .filter(file -> !file.getKey().endsWith("/journal"))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  static Map<Machine, HostRecord> ofAll(World world) {
    Map<Machine, HostRecord> all = new LinkedHashMap<>();
    world.machines().forEach(at -> all.put(at, of(at)));
    return all;
  }

  /** {@return the keys that clients have written} Each was acknowledged. */
  static Set<String> clientKeys(Agreed content) {
    return content.keys().keySet().stream()
        .filter(key -> key.startsWith("key"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The outage itself has lost the keys that nobody can read. */
  Set<String> readableKeys() {
    return data == null || condition == MemberHealth.Data.DATABASE_DAMAGED
        ? new TreeSet<>()
        : clientKeys(
            condition == MemberHealth.Data.SOUND ? data.agreed() : data.stored().database());
  }

  /** {@return whether the machine still has the data of this member of this cluster} */
  boolean isStillOn(Machine at) {
    return data != null
        && at.data != null
        && data.life() == at.data.life()
        && data.member().equals(at.data.member());
  }

  /** {@return this without the files {@code begun}, which a restore writes before its gate} */
  HostRecord withoutMarkers() {
    Map<String, String> others = new LinkedHashMap<>(files);
    others.keySet().removeIf(path -> path.endsWith("/begun"));
    return new HostRecord(on, data, condition, runs, enabled, blocked, fence, kept, others);
  }

  /** {@return all but the SDK's own files, and its trial writes} */
  List<Object> withoutBookkeeping() {
    return List.of(
        data == null ? List.of() : List.of(data.life(), data.member(), data.agreed().members()),
        readableKeys(),
        condition,
        runs,
        enabled,
        blocked,
        fence,
        kept);
  }
}
