package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

/**
 * The lease that an API server keeps in etcd, and renews while it runs.
 *
 * @param address the API server's address, which becomes an endpoint of the service {@code
 *     kubernetes}
 * @param key the key of the lease in etcd
 * @param version changes each time the lease is renewed
 */
public record ApiServerLease(String address, String key, long version) {
  /** Checks for null. */
  public ApiServerLease {
    requireNonNull(address, "address");
    requireNonNull(key, "key");
  }

  @Override
  public String toString() {
    return Printable.record(this);
  }
}
