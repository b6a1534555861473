package io.clusterrecovery.site.internal.platform;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.site.SitePlatform;
import java.util.Optional;

/** A platform that needs nothing besides these two. */
public record PlainPlatform(RestoreMethod restore, MemberStarter starter) implements SitePlatform {

  @Override
  public RestoreMethod restoreMethod(RecoverySite site) {
    return restore;
  }

  @Override
  public void addGrowth(LostMastersRecoveryBuilder<RestoreResult> recovery, RecoverySite site) {
    recovery.growth(found -> expander(site, found.masters()).build());
  }

  @Override
  public Optional<MemberStarter> rejoining() {
    return Optional.of(starter);
  }

  @Override
  public Optional<MemberStarter> joining(RecoverySite site) {
    return Optional.of(starter);
  }

  @Override
  public boolean keysOnHosts() {
    return true;
  }

  @Override
  public String toString() {
    return restore.toString();
  }
}
