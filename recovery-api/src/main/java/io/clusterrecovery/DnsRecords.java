package io.clusterrecovery;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The port through which a recovery corrects DNS names. Use {@code DnsUpdater} for Route 53, or
 * your own implementation for any other DNS service.
 */
@FunctionalInterface
public interface DnsRecords {

  /**
   * {@return a step that points each of these names to its address}
   *
   * <p>Building the step does no I/O. The step must follow these rules:
   *
   * <ol>
   *   <li>Its plan shows the old and the new value of each record that differs. It refuses records
   *       that it cannot handle, and names them.
   *   <li>It replaces a record only if the record is exactly as the plan showed it, and it changes
   *       either all records or none. If somebody else has changed a record in the meantime, it
   *       fails with {@link Code#CONCURRENT_CHANGE}.
   *   <li>It reads the records back, and returns when new queries get the new records.
   *   <li>It never changes records that are not in the list. If you run it again, it changes
   *       nothing.
   * </ol>
   *
   * @param records the wanted records, at least one; a name may occur once for each address family
   */
  RecoveryStep<?> pointing(List<AddressRecord> records);

  /**
   * {@return the step of {@link #pointing(List)}} It may also list, as remaining tasks, the other
   * records that still lead to a lost host. By default it does not.
   *
   * @param lost the IP addresses of the lost hosts
   */
  default RecoveryStep<?> pointing(List<AddressRecord> records, List<String> lost) {
    return pointing(records);
  }

  /**
   * {@return a step that replaces addresses in all records that have them} It follows the rules of
   * {@link #pointing(List)}, and leaves the other values of a record unchanged.
   *
   * @param replacements the new address for each lost one; empty while no new master is known
   * @param lost the IP addresses of all lost hosts, also of those that nothing replaces
   * @throws IllegalStateException by default: such a service needs the names of its records
   */
  default RecoveryStep<?> replacing(Map<String, String> replacements, List<String> lost) {
    throw new IllegalStateException(
        "this DNS service cannot find records by address: give their names to dns(…)");
  }

  /**
   * {@return this service with steps that only submit their changes; empty by default} A recovery
   * that {@linkplain LostMastersRecoveryBuilder#startEarly starts early} runs such a step first,
   * and {@link RunContext#within} then allows a few seconds for each call. Before it needs the
   * names, it runs the ordinary step, which sees the values that the first has stored with {@link
   * RunContext#once}, and must wait for the name servers and the resolvers.
   */
  default Optional<DnsRecords> withoutCacheWait() {
    return Optional.empty();
  }
}
