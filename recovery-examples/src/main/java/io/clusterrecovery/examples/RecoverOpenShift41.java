package io.clusterrecovery.examples;

import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.Master;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.site.OpenShift41Platform;
import io.clusterrecovery.site.RecoverySite;
import java.io.IOException;
import java.time.Duration;

/**
 * The whole recovery of a cluster of OpenShift 4.1, by the release's own scripts, in the order of
 * its documentation: quorum restored on the master that is left, the certificate requests of one
 * new master approved, the record of its etcd corrected, and etcd grown by it, with a signer that
 * is there as long as that takes. {@link RecoverySite} puts the steps together.
 *
 * <p>Settings: {@code survivor}, {@code lost}, {@code new} with their addresses and peer URLs,
 * survivor and new master with a record each, {@code snapshot}, {@code backups}, {@code zone},
 * {@code kubeconfig} of the survivor's own API server, {@code kubeconfig.on.host}, and those of SSH
 * and etcd; see {@link ExampleSettings}.
 */
public final class RecoverOpenShift41 {
  private RecoverOpenShift41() {}

  /** Takes the settings' file. */
  public static void main(String[] arguments) throws IOException {
    ExampleSettings settings = ExampleSettings.read(arguments);
    try (AwsClients aws = settings.aws();
        RecoverySite site = site(settings, aws)) {
      Runbook runbook =
          site.runbook("OpenShift 4.1: lost masters")
              .journal(settings.path("backups").resolve("journal"))
              .listener(ConsoleProgress.to(System.out))
              .build();
      RunbookPlan plan = runbook.plan();
      System.out.println(plan);
      System.out.println(runbook.run(plan).orThrow());
    }
  }

  private static RecoverySite site(ExampleSettings settings, AwsClients aws) {
    Master survivor = settings.master(settings.text("survivor"));
    Master fresh = settings.master(settings.text("new"));
    return RecoverySite.on(
            OpenShift41Platform.signedBy(signer ->
                signer.hostname(survivor.name()).kubeconfig(settings.text("kubeconfig.on.host"))))
        .survivor(survivor)
        .lost(settings.lostMasters())
        .masters(fresh)
        .hosts(master -> settings.host(master.name()))
        .etcd(settings.etcd())
        .kubernetes(settings.kubernetes())
        .fromSnapshot(settings.path("snapshot"))
        .backupsIn(settings.path("backups"))
        .peerUrls(settings.peer(survivor.name()), settings.peer(fresh.name()))
        .dns(
            DnsUpdater.on(aws.route53())
                .zone(settings.text("zone"))
                .oldTtlLimit(Duration.parse(settings.text("dns.patience")))
                .asPort(),
            settings.text("record." + survivor.name()),
            settings.text("record." + fresh.name()))
        .build();
  }
}
