package io.clusterrecovery.etcd.internal.caches;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Downtime;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Starts anew what has read restored content, once a rollback has put the old data back. */
public record CacheUndo(DataUndo data, List<CacheHolder> users) {

  /**
   * {@return the downtime, with the restarts after etcd's start} Only the end of the old processes
   * is awaited: without quorum an API server does not get ready.
   */
  public Downtime extend(Downtime etcd) {
    RemoteHost host = data.host();
    CacheRestart restart = new CacheRestart(host, users);
    AtomicLong stopped = new AtomicLong();
    Actions mark = Actions.unplanned(run -> stopped.set(CachingProcesses.on(host).now()));
    Actions restarts =
        users.stream()
            .map(user -> Actions.of(restart(user), run -> restart.restartAtOnce(user)))
            .reduce(Actions.NONE, Actions::then);
    Actions proof =
        Actions.unplanned(
            run -> new CacheProof(host, users).await(stopped.get(), stopped.get(), false, run));
    return new Downtime(etcd.stop().then(mark), etcd.start().then(restarts).then(proof));
  }

  private Change restart(CacheHolder user) {
    return data.change(
            "restart-" + user.id(),
            "restart " + user.label(),
            "has cached the restored data",
            "reads the old data")
        .withoutUndo();
  }
}
