package io.clusterrecovery.internal.shared.host;

/**
 * Marks the host of a master whose address leads to another cluster's machine by now. Each call
 * fails, and an open port at that address is no sign of the master.
 */
public interface Reassigned {}
