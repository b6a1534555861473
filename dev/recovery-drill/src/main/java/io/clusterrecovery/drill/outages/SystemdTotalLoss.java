package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.util.List;
import java.util.Set;

/**
 * A cluster under systemd loses its masters. The first new one has the name and the address of an
 * old one, and only the programs.
 */
public final class SystemdTotalLoss implements TotalLoss {
  private static final String UNITS = "etcd kube-apiserver kube-controller-manager kubelet";
  private static final String EMPTY =
      """
      systemctl kill -s KILL %1$s; systemctl disable --now %1$s
      for unit in %1$s; do rm -f /etc/systemd/system/$unit.service; done
      rm -rf /etc/etcd /etc/kubernetes /var/lib/etcd /var/lib/kubelet /var/lib/cluster-recovery
      systemctl daemon-reload; systemctl reset-failed; true
      """
          .formatted(UNITS);

  /** Has no state. */
  public SystemdTotalLoss() {}

  @Override
  public Outage.Kind kind() {
    return SystemdOutages.THREE_MASTERS;
  }

  @Override
  public String siteLines(Lab lab) {
    return "  zone: " + lab.zoneId() + "\n";
  }

  @Override
  public void prepare(OutageLab lab) {}

  @Override
  public List<LabHost> lose(OutageLab lab) {
    for (String name : List.of("master-1", "master-2")) {
      lab.lab().host(name).powerOff();
      lab.lab().host(name).wipe();
    }
    lab.on(EMPTY, 0);
    return List.of(
        lab.lab().host("master-0"), lab.lab().create("master-3"), lab.lab().create("master-4"));
  }

  @Override
  public List<Check> checks(OutageLab lab, List<LabHost> masters) {
    return List.of(
        Check.of(
            "units",
            () ->
                Check.equal(
                    "units",
                    Set.of("enabled"),
                    Set.copyOf(
                        masters
                            .get(0)
                            .script("systemctl is-enabled " + UNITS)
                            .out()
                            .lines()
                            .toList()))));
  }

  @Override
  public List<String> killPoints() {
    return List.of("install the", "restore the snapshot aside", "start etcd", "enable and start");
  }
}
