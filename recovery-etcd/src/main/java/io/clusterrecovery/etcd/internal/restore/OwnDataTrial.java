package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.platform.TrialGate;
import io.clusterrecovery.etcd.internal.serving.ServingRules;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Reading;

/**
 * Plans a restore from the survivor's own data, and forgets the plan: nobody is advised to do what
 * would be refused, such as with a version of etcd that cannot do it.
 */
final class OwnDataTrial {
  private OwnDataTrial() {}

  static boolean succeeds(
      RestoreSettings settings, SurvivorInventory survivor, SurvivorData.Read own) {
    boolean corrupt = !new ServingRules("", own.data().serving()).alarms(true).isEmpty();
    if (!settings.method().restoresOwnData() || settings.forces(Setting.NEW_PEER_URL) || corrupt) {
      return false;
    }
    RemoteHost host = settings.survivor();
    if (settings
        .service()
        .filter(service ->
            DataCheck.findsBroken(
                host, own.directory(), () -> MemberData.state(service, host).log()))
        .isPresent()) {
      return false;
    }
    OwnDataOrder order =
        new OwnDataOrder(
            settings.survivor(),
            settings.etcd(),
            settings.memberName(),
            settings.peerUrl(),
            own.data().current().stream().anyMatch(member -> !member.votes()),
            new TrialGate());
    Plan.Builder trial = Plan.of("trial", settings.survivor().name());
    return Reading.of(
            () -> {
              survivor.prepareOwnData(order, RunContext.standalone(), trial);
              return trial.build().refusals().isEmpty();
            })
        .orNote("whether the survivor's own data could be kept")
        .orElse(false);
  }
}
