package io.clusterrecovery.drill;

import io.clusterrecovery.Runbook;
import java.util.List;

/** A cluster that loses two of its three masters, and is recovered by other processes. */
public interface LostCluster extends AutoCloseable {

  /** Starts it, writes objects, and takes a snapshot that lacks the last of them. */
  void found();

  /** Ends two of its three masters, as a loss of power does. */
  void loseTwo();

  /** {@return what was found after the recovery, by means other than the SDK} */
  List<Check> checks();

  /** {@return the beginnings of the tasks that its recovery leaves} */
  List<String> tasksLeft();

  /** {@return what has changed since the loss, as the hosts, etcd and AWS have logged it} */
  List<String> changes();

  @Override
  void close();

  /** The cluster as a process reaches it that recovers it. */
  interface Connection extends AutoCloseable {

    /** {@return its recovery} It has no journal yet. */
    Runbook.Builder runbook();

    @Override
    void close();
  }
}
