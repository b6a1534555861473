package io.clusterrecovery.testkit.internal.fakes;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The records of a zone in memory, by whole names. Thread-safe. */
public final class FakeZone {
  private final String name;
  private final TreeMap<String, String> records = new TreeMap<>();
  private Runnable beforeChanges = () -> {};

  public FakeZone(String name) {
    this.name = name;
  }

  public String whole(String record) {
    return record.contains(".") ? record : record + "." + name;
  }

  boolean holds(String record) {
    return record.endsWith("." + name);
  }

  public synchronized void set(String record, String address) {
    records.put(whole(record), address);
  }

  public synchronized void beforeChanges(Runnable happens) {
    beforeChanges = happens;
  }

  public synchronized Map<String, String> records() {
    return Collections.unmodifiableMap(new TreeMap<>(records));
  }

  synchronized String shown(String record) {
    return records.getOrDefault(record, "absent");
  }

  /** Changes all of these, if they are all as they were seen. */
  boolean change(Map<String, String> seen, Map<String, String> wanted) {
    happening().run();
    synchronized (this) {
      boolean same = seen.entrySet().stream().allMatch(e -> shown(e.getKey()).equals(e.getValue()));
      if (same) {
        records.putAll(wanted);
      }
      return same;
    }
  }

  private synchronized Runnable happening() {
    return beforeChanges;
  }

  @Override
  public synchronized String toString() {
    return "fake zone " + name + " " + records;
  }
}
