package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The checks of names, by {@code dig} on the hosts, and of targets, by plain HTTP. */
public final class CloudChecks {
  private final DrillLab drill;
  private final Lab lab;

  public CloudChecks(DrillLab drill) {
    this.drill = drill;
    this.lab = drill.lab();
  }

  /** Where peers of etcd are known by name, each name leads to a member. */
  public Check names() {
    return Check.of("dns", this::dns);
  }

  public List<Check> targets() {
    return List.of(
        Check.of("targets-internal", () -> targets("targets-internal", lab.internalTargetGroup())),
        Check.of("targets-external", () -> targets("targets-external", lab.externalTargetGroup())));
  }

  private Check dns() {
    List<String> wanted = drill.members().stream().map(LabHost::address).toList();
    for (LabHost host : drill.members()) {
      List<String> found = List.of(dig(host, "etcd-0"), dig(host, "etcd-1"), dig(host, "etcd-2"));
      if (!found.equals(wanted)) {
        return new Check("dns", false, host.name() + " sees " + found + ", wanted " + wanted);
      }
    }
    return new Check("dns", true, "etcd-0 to etcd-2 are " + wanted + " on 3 hosts");
  }

  private String dig(LabHost host, String name) {
    return host.run("dig", "+short", name + "." + lab.zone()).orThrow().strip();
  }

  private Check targets(String id, String arn) {
    Set<String> wanted = new TreeSet<>(drill.members().stream().map(LabHost::address).toList());
    return Check.equal(id, wanted, TargetHealth.healthy(lab.awsEndpoint(), arn));
  }
}
