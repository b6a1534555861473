package io.clusterrecovery.drill.outages;

import static io.clusterrecovery.drill.outages.Outages.BAD_DATABASE;
import static io.clusterrecovery.drill.outages.Outages.crash;

import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.util.List;

/** The outages of OpenShift 4.12 and later, whose operator adds the members of etcd. */
public final class OpenShift4Outages {
  private static final String BACKUP = "/home/core/backup/";

  /** These are true in this untidy lab. */
  private static final List<String> OPTIONAL_TASKS =
      List.of(
          LeftTasks.DEGRADED_OPERATOR,
          LeftTasks.DEAD_WORKER,
          LeftTasks.OLD_MACHINES,
          LeftTasks.RESTART_WATCHERS,
          "etcd's operator may still restart the members",
          "Add master-3 to the API's load balancers");

  private OpenShift4Outages() {}

  /** {@return the outages, in the order in which they run} */
  public static List<Outage> all(OpenShift4Layout layout) {
    String platform = layout == OpenShift4Layout.FROM_4_12 ? "openshift412" : "openshift4";
    Outage.Kind kind =
        new Outage.Kind(
            3,
            lab -> lab.openShift4(layout),
            true,
            true,
            OpenShift4Outages::backUp,
            OPTIONAL_TASKS);
    return List.of(
        Outage.of(platform + "-healthy", kind, "all 3 members serve", lab -> {}),
        Outage.of(platform + "-stopped", kind, "Start etcd on master-1", lab -> lab.stop(1)),
        Outage.of(
            platform + "-disabled",
            kind,
            "etcd-pod.yaml is missing",
            lab -> lab.whileStopped("mv /etc/kubernetes/manifests/etcd-pod.yaml /root/", 1)),
        Outage.of(
            platform + "-one-damaged",
            kind,
            "crashing +database damaged",
            lab -> crash(lab, BAD_DATABASE, 2)),
        Outage.of(
            platform + "-two-damaged", kind, "--own-data", lab -> crash(lab, BAD_DATABASE, 1, 2)),
        Outage.of(
            platform + "-reinstalled",
            kind,
            "master-2 --new master-2=",
            OpenShift4Outages::reinstall),
        Outage.of(
                platform + "-host-lost",
                kind,
                "recover replace master-0 master-2 --new",
                lab -> lose(lab, 2))
            .mendedBy(OpenShift4Outages::replaceByHand),
        Outage.of(platform + "-machine-lost", kind, "--replace-machines", lab -> lose(lab, 1))
            .mendedBy(OpenShift4Outages::replaceMachine),
        Outage.of(
                platform + "-all-damaged",
                kind,
                "static_kuberesources",
                lab -> crash(lab, BAD_DATABASE, lab.memberNumbers()))
            .losingChanges(),
        Outage.of(platform + "-off-too-long", kind, "recover renew", OpenShift4OffTooLong::strike)
            .leavingAfterRenewal(
                List.of("These nodes stay silent: worker-0.", "These nodes are cordoned: master-0"))
            .verifiedBy(OpenShift4OffTooLong::verify));
  }

  /** Runs the release's own script, which saves two files. */
  private static String backUp(OutageLab lab) {
    LabHost host = lab.lab().host("master-0");
    List<String> names =
        host.script(
                "rm -rf %1$s; /usr/local/bin/cluster-backup.sh --force %1$s > /dev/null && ls %1$s"
                    .formatted(BACKUP))
            .orThrow()
            .lines()
            .filter(name -> name.matches("(snapshot|static)_.*"))
            .toList();
    try (SshHost ssh = new LabTools(lab.lab()).ssh(host)) {
      names.forEach(name -> ssh.download(BACKUP + name, lab.folder().resolve(name), sent -> {}));
    }
    return names.get(0);
  }

  /** The SDK deletes no node that Kubernetes still takes for alive. */
  private static void lose(OutageLab lab, int number) {
    String name = OutageLab.master(number);
    lab.lab().host(name).powerOff();
    lab.members().remove(name);
    lab.await(
        name + " is not ready",
        () ->
            lab.kubectl(
                "master-0",
                "wait",
                "--for=condition=Ready=Unknown",
                "--timeout=20s",
                "node/" + name));
  }

  /** The host keeps its name, its address and its Machine. */
  private static void reinstall(OutageLab lab) {
    LabHost host = lab.lab().host("master-2");
    lose(lab, 2);
    host.wipe();
    host.boot();
    lab.members().add(host.name());
  }

  /** This one goes by a site file. */
  private static void replaceMachine(OutageLab lab) {
    lab.recover("init master-0 -o site.yaml");
    List<LabHost> before = lab.lab().hosts();
    lab.recover("replace site.yaml master-1 --replace-machines");
    lab.lab().hosts().stream()
        .filter(host -> !before.contains(host))
        .forEach(host -> lab.members().add(host.name()));
  }

  /**
   * The person gives one address of the new host, so the SDK must take the second from its Machine.
   * Then the person deletes the old Machine, as the report says.
   */
  private static void replaceByHand(OutageLab lab) {
    LabHost host = lab.lab().create("master-3");
    lab.members().add(host.name());
    lab.recover("replace master-0 master-2 --new master-3=" + host.address());
    String[] delete = {
      "-n", "openshift-machine-api", "delete", "machine", "lab-master-2", "--wait=false"
    };
    lab.await("the deletion of the old Machine", () -> lab.kubectl("master-0", delete));
  }
}
