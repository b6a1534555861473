package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdDenial;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.Actions;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes the data of a static pod a cluster of one by the pod itself, on a host where etcd's program
 * cannot run outside it. The old data is aside by then.
 */
record ForcedPod(
    RemoteHost host, StaticPodFiles files, StaticPodHost pods, EtcdCluster endpoint, URI peerUrl) {
  private static final Duration FORCE_LIMIT = Duration.ofMinutes(10);

  private static final Duration PACE = Duration.ofMillis(300);
  private static final String FLAG = "--force-new-cluster";

  Actions start(Change start) {
    Change force =
        change(
            host,
            "force",
            "start kubelet with etcd alone, with --force-new-cluster",
            "members without quorum",
            "one member");
    return Actions.of(force, this::force).then(Actions.of(start, this::start));
  }

  /** As long as the original manifest is aside, etcd was not started without the flag. */
  private void force(RunContext run) {
    if (!isAside()) {
      return;
    }
    PodManifest etcd = files.etcd().orElseThrow();
    // An earlier attempt may have left an etcd that the kubelet started from another file.
    if (StaticPodProcesses.on(host)
        .running(etcd)
        .filter(process -> !process.command().contains(FLAG))
        .isPresent()) {
      pods.stop(run);
    }
    pods.place(StaticPodFiles.ETCD, etcd.with(FLAG));
    pods.startKubelet();
    ComponentWatch.ofEtcd(host, Optional.empty())
        .await(
            run,
            Wait.named("a cluster of one on " + labelOf(host), FORCE_LIMIT).every(PACE),
            this::alone);
  }

  private Poll<Boolean> alone() {
    EtcdEndpoints cluster = EtcdEndpoints.of(endpoint);
    try (EtcdClient client = cluster.connect(cluster.first())) {
      client.linearizableRead();
      List<EtcdMember> listed = client.members();
      int members = listed.size();
      // A forced member keeps its stored URL , also on a host that has moved.
      if (members == 1 && !listed.get(0).peerUrls().contains(peerUrl)) {
        client.update(listed.get(0).id(), List.of(peerUrl));
      }
      return members == 1 ? Poll.done(true) : Poll.notYet("etcd has " + members + " members");
    } catch (EtcdCallException e) {
      return e.kind() == EtcdCallException.Kind.ACCESS_DENIED
          ? Poll.never(
              Code.ETCD_ACCESS_DENIED,
              FailureText.of(e) + ".",
              EtcdDenial.cure(FailureText.of(e), "Check the certificates."))
          : Poll.notYet(FailureText.of(e));
    }
  }

  private void start(RunContext run) {
    if (isAside()) {
      pods.stop(run);
    }
    pods.startEtcd(run);
  }

  private boolean isAside() {
    return host.read(files.aside() + "/" + StaticPodFiles.ETCD).isPresent();
  }
}
