/**
 * Runs commands and scripts on a host, and says what their answer is worth.
 *
 * <p>Each command goes through {@link HostCommands}. A {@link Reading} is known, absent or failed.
 * {@link NameLookup} asks the host's own resolver, and {@link LockProof} makes a changing command
 * prove the run's lock. {@link PortWatch} keeps trying the ports of hosts that are off. A sentence
 * names a host by {@link Labeled#labelOf}; ids, targets and keys keep the host's own name.
 */
@NullMarked
package io.clusterrecovery.internal.shared.host;

import org.jspecify.annotations.NullMarked;
