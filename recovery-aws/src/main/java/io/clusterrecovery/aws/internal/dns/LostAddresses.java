package io.clusterrecovery.aws.internal.dns;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The addresses that should leave a zone.
 *
 * @param replacements the new address for each of those that are replaced wherever they stand
 * @param others those that are only searched for
 * @param reused lost addresses that a new host has got, so that they stay
 */
public record LostAddresses(
    Map<String, String> replacements, Set<String> others, Set<String> reused) {
  public LostAddresses {
    replacements = Collections.unmodifiableMap(new TreeMap<>(replacements));
    others = Set.copyOf(others);
    reused = Set.copyOf(reused);
  }

  /** {@return whether the caller has said that the host of this address is gone} */
  boolean isCalledLost(String address) {
    return all().contains(address) || reused.contains(address);
  }

  Set<String> all() {
    Set<String> all = new TreeSet<>(replacements.keySet());
    all.addAll(others);
    return all;
  }
}
