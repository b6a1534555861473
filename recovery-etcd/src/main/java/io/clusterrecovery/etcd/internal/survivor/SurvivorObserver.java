package io.clusterrecovery.etcd.internal.survivor;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.SurvivorState;
import io.clusterrecovery.etcd.SurvivorState.Known;
import io.clusterrecovery.etcd.SurvivorState.Source;
import io.clusterrecovery.etcd.SurvivorState.Unknown;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.storage.WalCheck;
import io.clusterrecovery.etcd.internal.storage.WalCommit;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Finds out how current a survivor's etcd is. It asks etcd, or reads the files if etcd is silent.
 *
 * @param name the name of its member
 * @param named whether the caller gave that name, so that the data has to belong to that member
 * @param etcd how its etcd is reached, if it is
 */
public record SurvivorObserver(
    String name, boolean named, RemoteHost host, Optional<EtcdCluster> etcd) {
  private static final String NEWEST_LOG = HostData.NEWEST_LOG + "printf %s \"$last\"";

  /** Never throws for what is wrong with it. */
  public SurvivorState state(RestoreMethod method) {
    SurvivorData own = SurvivorData.of(host, method);
    try {
      return etcd.isPresent() ? told(etcd.get(), own) : read(own);
    } catch (EtcdCallException silent) {
      return silent.kind() == EtcdCallException.Kind.ACCESS_DENIED
          ? new Unknown(name, "etcd does not accept this client: " + FailureText.of(silent))
          : read(own);
    } catch (RecoveryException noWay) {
      return read(own);
    }
  }

  private SurvivorState told(EtcdCluster cluster, SurvivorData own) {
    EtcdEndpoints endpoints = EtcdEndpoints.of(cluster);
    try (EtcdClient client = endpoints.connect(endpoints.first())) {
      EndpointStatus status = client.status();
      WalHead owner = new WalHead(status.memberId(), status.clusterId());
      return known(
          owner,
          own.corrected(client.members()),
          status.raftIndex(),
          status.revision(),
          own,
          Source.ETCD);
    }
  }

  private SurvivorState read(SurvivorData own) {
    if (!(own instanceof SurvivorData.Read read)) {
      return new Unknown(name, "its data could not be read: " + ((SurvivorData.Unread) own).why());
    }
    try {
      return LogCopy.read(
          host,
          newestLog(read.directory()),
          log -> {
            Optional<String> damage = WalCheck.of(log).damage();
            if (damage.isPresent()) {
              return new Unknown(name, "its log is damaged: " + damage.get());
            }
            ByteBuffer bytes = ByteBuffer.wrap(log);
            WalHead owner = WalHead.of(bytes);
            long commit = Math.max(WalCommit.of(bytes), read.data().consistentIndex());
            return known(owner, own.members(), commit, own.revision(), own, Source.OWN_DATA);
          });
    } catch (IOException | RecoveryException e) {
      return new Unknown(name, "its log could not be read: " + FailureText.of(e));
    }
  }

  /** Whoever was given as one member and is another is not to be compared as it. */
  private SurvivorState known(
      WalHead owner,
      List<EtcdMember> members,
      long commitIndex,
      long revision,
      SurvivorData own,
      Source source) {
    Optional<EtcdMember> member =
        members.stream().filter(m -> m.id().equals(owner.memberId())).findFirst();
    if (member.isEmpty()) {
      return new Unknown(name, "its own member list does not contain it");
    }
    if (named && member.get().started() && !MemberName.means(name, member.get())) {
      return new Unknown(
          name, "the data there belongs to member " + MemberName.label(member.get()));
    }
    return new Known(
        named || !member.get().started() ? name : member.get().name(),
        owner.clusterId(),
        own.identity(),
        member.get().role(),
        commitIndex,
        revision,
        own.newest(),
        source);
  }

  private String newestLog(String directory) throws IOException {
    String path =
        runScript(host, "the search for etcd's newest write-ahead log", NEWEST_LOG, directory)
            .text();
    if (path.isEmpty()) {
      throw new IOException("the log does not exist");
    }
    return path;
  }
}
