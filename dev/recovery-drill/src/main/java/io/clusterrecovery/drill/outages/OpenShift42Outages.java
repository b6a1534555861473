package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.LabCloud;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.LabKubernetesVersions;
import java.util.List;

/** The outages of OpenShift 4.2 that its drill does not have. */
public final class OpenShift42Outages {
  private static final Outage.Kind KIND =
      new Outage.Kind(
          3,
          lab -> lab.openShift42(true),
          true,
          true,
          OutageLab::saveSnapshot,
          List.of(
              LeftTasks.RESTART_WATCHERS,
              LeftTasks.LOST_ETCD_SERVERS,
              "Update each load balancer",
              "Let the fenced masters join again"));

  /** As the releases up to cf75667a wrote it. */
  private static final String APPEND_BLOCK =
      """
      cp /etc/etcd/etcd.conf /root/etcd.conf
      . /run/etcd/environment
      cat >> /etc/etcd/etcd.conf << END


      #[recover]
      ETCD_NAME="etcd-member-$(hostname)"
      ETCD_INITIAL_CLUSTER="etcd-member-$(hostname)=https://$ETCD_DNS_NAME:2380"
      ETCD_INITIAL_ADVERTISE_PEER_URLS="https://$ETCD_DNS_NAME:2380"
      ETCD_INITIAL_CLUSTER_STATE="existing"
      END
      """;

  private static final String DEFINITION =
      """
      {"apiVersion": "apiextensions.k8s.io/%s", "kind": "CustomResourceDefinition",
       "metadata": {"name": "machines.machine.openshift.io"},
       "spec": {"group": "machine.openshift.io", "scope": "Namespaced",
        "names": {"kind": "Machine", "plural": "machines"},
        "versions": [{"name": "v1beta1", "served": true, "storage": true%s}]}}
      {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "openshift-machine-api"}}
      """;

  private static final String ANY_SCHEMA =
      """
      , "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}
      """;

  /**
   * An old Machine with a new instance still refers to the lost node. It has no phase before 4.3.
   */
  private static final String MACHINE =
      """
      {"apiVersion": "machine.openshift.io/v1beta1", "kind": "Machine",
       "metadata": {"name": "lab-%1$s", "namespace": "openshift-machine-api",
        "labels": {"machine.openshift.io/cluster-api-machine-role": "master"}},
       "status": {"nodeRef": {"name": "%1$s"}, "addresses": [
        {"type": "InternalIP", "address": "%3$s"}, {"type": "InternalDNS", "address": "%2$s"}]}}
      """;

  private OpenShift42Outages() {}

  /** {@return the outages, in the order in which they run} */
  public static List<Outage> all() {
    return List.of(
        Outage.of(
                "openshift42-old-block",
                KIND,
                "(?s)multiple discovery.*#\\[recover]|#\\[recover].*multiple discovery",
                OpenShift42Outages::rebootWithBlock)
            .verifiedBy(lab -> lab.on("cmp /etc/etcd/etcd.conf /root/etcd.conf", 1, 2)),
        Outage.of(
            "openshift42-one-damaged",
            KIND,
            "database damaged",
            lab -> Outages.crash(lab, Outages.BAD_DATABASE, 2)),
        Outage.of(
                "openshift42-two-damaged",
                KIND,
                "restore the snapshot|Restore the snapshot",
                lab -> Outages.crash(lab, Outages.BAD_DATABASE, 1, 2))
            .losingChanges(),
        Outage.of(
            "openshift42-etcd-wiped",
            KIND,
            "master-2 --new master-2=",
            lab ->
                lab.whileStopped(
                    "rm -r /var/lib/etcd/member /etc/kubernetes/static-pod-resources/etcd-member/system:*",
                    2)),
        Outage.of(
                "openshift42-host-lost",
                KIND,
                "recover replace master-0 master-2 --new",
                lab -> lose(lab, "master-2"))
            .mendedBy(OpenShift42Outages::replace),
        Outage.of(
                "openshift42-machine-lost",
                KIND,
                "switch master-1 on",
                lab -> lose(lab, "master-1"))
            .mendedBy(OpenShift42Outages::addFromMachines));
  }

  private static void rebootWithBlock(OutageLab lab) {
    lab.on(APPEND_BLOCK, 1, 2);
    OutageLab.Typed check =
        lab.type("recover check master-0 --ssh-config " + lab.lab().sshConfig());
    if (check.status() != 1 || !check.screen().contains("#[recover]")) {
      throw new IllegalStateException("the check does not name the block");
    }
    for (String name : List.of("master-1", "master-2")) {
      lab.lab().host(name).powerOff();
      lab.lab().host(name).boot();
    }
    lab.awaitOn("grep -qs 'multiple discovery' /var/log/containers/etcd-member-*", 1, 2);
  }

  private static void lose(OutageLab lab, String name) {
    lab.lab().host(name).powerOff();
    lab.members().remove(name);
  }

  private static void replace(OutageLab lab) {
    LabHost fresh = createHost(lab, "etcd-2");
    // The cluster's own approver is quicker than the person.
    lab.awaitOn(
        "export KUBECONFIG=/etc/kubernetes/admin.conf; kubectl get csr -o name | xargs kubectl certificate approve; kubectl label --overwrite node/%s node-role.kubernetes.io/master= && kubectl wait --for=condition=Ready --timeout=5s node/%<s"
            .formatted(fresh.name()),
        0);
    lab.recover("replace master-0 master-2 --new %s=%s".formatted(fresh.name(), fresh.address()));
  }

  private static void addFromMachines(OutageLab lab) {
    lab.recover("remove master-0 master-1");
    boolean old = LabKubernetesVersions.OLD.equals(lab.lab().versions().get("kubernetes"));
    apply(lab, DEFINITION.formatted(old ? "v1beta1" : "v1", old ? "" : ANY_SCHEMA));
    lab.members()
        .forEach(name -> apply(lab, MACHINE.formatted(name, name, lab.lab().host(name).address())));
    LabHost fresh = createHost(lab, "etcd-1");
    apply(lab, MACHINE.formatted("master-1", fresh.name(), fresh.address()));
    lab.recover("add master-0 --from-machines");
  }

  /** Without a site file, the person corrects the record. */
  private static LabHost createHost(OutageLab lab, String record) {
    LabHost host = lab.lab().create(OutageLab.master(lab.lab().hosts().size()));
    lab.members().add(host.name());
    String name = record + "." + lab.lab().zone();
    try (LabCloud cloud = LabCloud.of(lab.lab().awsEndpoint())) {
      cloud.point(lab.lab().zoneId(), name, host.address());
    }
    lab.awaitOn("getent hosts %s | grep -qF '%s '".formatted(name, host.address()), 0);
    return host;
  }

  private static void apply(OutageLab lab, String objects) {
    lab.awaitOn(
        "kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f - << 'END'\n" + objects + "END\n",
        0);
  }
}
