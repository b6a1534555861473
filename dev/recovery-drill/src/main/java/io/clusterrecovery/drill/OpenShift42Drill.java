package io.clusterrecovery.drill;

import io.clusterrecovery.drill.outages.OpenShift42Outages;
import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.internal.machine.LabKubernetesVersions;
import java.util.List;
import java.util.Optional;

/** The runbook's own release: OpenShift 4.2, whose masters are added after the restore. */
final class OpenShift42Drill extends OpenShift41Drill {
  @Override
  public void setUp(LabBuilder lab) {
    lab.openShift42(true);
  }

  @Override
  public boolean addsMastersLater() {
    return true;
  }

  @Override
  public Optional<String> remarkOn(Lab lab) {
    return Optional.ofNullable(lab.versions().get("kubernetes"))
        .filter(version -> !version.equals(LabKubernetesVersions.OLD))
        .map(
            "This lab runs Kubernetes %s, not 1.15. That version needs cgroup v1 and\netcd 3.3.10, and LAB_KUBERNETES must not be set."
                ::formatted);
  }

  @Override
  public String killPoints(String name) {
    return "openshift41";
  }

  @Override
  public List<Outage> outages() {
    return OpenShift42Outages.all();
  }
}
