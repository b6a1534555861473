package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import java.util.List;

/** A restore tool that the SDK puts on a host for one restore. */
public interface TemporaryTool {
  /** {@return where the tool is from, for the plan} */
  String origin();

  /** {@return what speaks against it} */
  List<Refusal> refusals();

  /** {@return whether it is known beforehand to bump revisions} */
  boolean raisesRevisions();

  /** {@return whether it can be had only while etcd runs} */
  default boolean needsRunningEtcd() {
    return false;
  }

  /** Puts it on the host, and looks at what it can do there. */
  RestoreTool install(RemoteHost host, RunContext run);

  /** {@return where it goes on the host} */
  String path();
}
