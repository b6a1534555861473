package io.clusterrecovery.site;

import io.clusterrecovery.Clock;
import io.clusterrecovery.DnsRecords;
import java.util.Optional;

/** Gives a restore the model's zone. A site file can name only a zone behind a socket. */
public final class RestoreWithDns {
  private RestoreWithDns() {}

  public static Remedy build(ClusterRestore restore, DnsRecords zone) {
    RecoverySite site = restore.site().recoverySite();
    return new Remedy(
        Clock.system(),
        "recover " + site.survivor().name(),
        name -> site.recovery().dns(zone).build().runbook(name),
        site.host(site.survivor()),
        Optional.of(site::restorer));
  }
}
