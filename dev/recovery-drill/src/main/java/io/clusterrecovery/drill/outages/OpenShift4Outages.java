package io.clusterrecovery.drill.outages;

import static io.clusterrecovery.drill.outages.Outages.BAD_DATABASE;
import static io.clusterrecovery.drill.outages.Outages.crash;

import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The outages of OpenShift 4.12 and later, whose operator adds the members of etcd. */
public final class OpenShift4Outages {
  private static final String BACKUP = "/home/core/backup/";
  private static final String MACHINE_API = "openshift-machine-api";

  /** These are true in this untidy lab. */
  private static final List<String> OPTIONAL_TASKS =
      List.of(
          LeftTasks.DEGRADED_OPERATOR,
          LeftTasks.DEAD_WORKER,
          LeftTasks.OLD_MACHINES,
          LeftTasks.RESTART_WATCHERS,
          LeftTasks.UNKNOWN_WORKERS,
          "etcd's operator may still restart the members",
          "Add master-3 to the API's load balancers",
          "Take ",
          "Nodes with certificates from after the backup");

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
        Outage.of(platform + "-healthy", kind, "all 3 members serve", OpenShift4Outages::addVoter),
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
            .mendedBy(lab -> replaceByHand(lab, layout)),
        Outage.of(platform + "-machine-lost", kind, "--replace-machines", lab -> lose(lab, 1))
            .mendedBy(OpenShift4Outages::replaceMachine),
        Outage.of(
                platform + "-all-damaged",
                kind,
                "static_kuberesources",
                lab -> crash(lab, BAD_DATABASE, lab.memberNumbers()))
            .losingChanges(),
        Outage.of(
                platform + "-old-backup",
                kind,
                "static_kuberesources",
                lab -> {
                  OpenShift4OldBackup.rotateSigner(lab);
                  crash(lab, BAD_DATABASE, lab.memberNumbers());
                })
            .losingChanges()
            .leavingAfterRenewal(List.of("These nodes stay silent: worker-0."))
            .verifiedBy(OpenShift4OldBackup::verify),
        Outage.of(platform + "-off-too-long", kind, "recover renew", OpenShift4OffTooLong::strike)
            .leavingAfterRenewal(
                List.of("These nodes stay silent: worker-0.", "These nodes are cordoned: master-0"))
            .verifiedBy(OpenShift4OffTooLong::verify));
  }

  /** Only a replacement may empty a voter. */
  private static void addVoter(OutageLab lab) {
    OutageLab.Typed typed =
        lab.type("recover add master-0 master-1 --ssh-config " + lab.lab().sshConfig());
    if (!typed.screen().contains("MEMBER_ALREADY_THERE")) {
      throw new IllegalStateException("the addition of a voter was not refused");
    }
  }

  /** Runs the release's own script, which saves two files. */
  private static String backUp(OutageLab lab) {
    // A kubelet makes its lease some seconds after its Node, and a real cluster is older than that.
    for (String name : lab.members()) {
      lab.await(
          "the lease of " + name,
          () -> lab.kubectl("master-0", "-n", "kube-node-lease", "get", "lease", name));
    }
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
   * The person gives one of the new host's two addresses. On 4.12 the SDK must take the second from
   * the Machine; on the other release the Machine lacks it, and the person follows the advice. Then
   * the person deletes the old Machine, as the report says.
   */
  private static void replaceByHand(OutageLab lab, OpenShift4Layout layout) {
    LabHost host = lab.lab().create("master-3");
    lab.members().add(host.name());
    String fresh = " --new master-3=" + host.address();
    String replace = "replace master-0 master-2" + fresh;
    if (layout == OpenShift4Layout.FROM_4_12) {
      lab.recover(replace);
    } else {
      leaveOneAddress(lab, host);
      lab.recover(
          resumeAfterHeldRequest(lab, replace)
              + fresh
              + "+"
              + layout.secondAddress(host.address()));
    }
    lab.await(
        "the deletion of the old Machine",
        () ->
            lab.kubectl(
                "master-0", "-n", MACHINE_API, "delete", "machine/lab-master-2", "--wait=false"));
  }

  private static void leaveOneAddress(OutageLab lab, LabHost host) {
    String machine = "machine/lab-" + host.name();
    // A test of the JSON patch fails until the Machine API has written the addresses.
    String patch =
        """
        [{"op": "test", "path": "/status/addresses/0/type", "value": "InternalIP"},
         {"op": "replace", "path": "/status/addresses",
          "value": [{"type": "InternalIP", "address": "%s"}]}]\
        """
            .formatted(host.address());
    lab.await(
        "the addresses of " + machine,
        () ->
            lab.kubectl(
                "master-0",
                "-n",
                MACHINE_API,
                "patch",
                machine,
                "--subresource=status",
                "--type=json",
                "--patch=" + patch));
  }

  /** {@return the arguments that continue a command, which must stop at a held request} */
  private static String resumeAfterHeldRequest(OutageLab lab, String arguments) {
    String screen =
        lab.type("recover " + arguments + " --ssh-config " + lab.lab().sshConfig()).screen();
    Matcher resume =
        Pattern.compile("(?s)CSR_HELD.*To continue: recover (resume \\S+)").matcher(screen);
    if (!resume.find()) {
      throw new IllegalStateException("the request with the second address was not held");
    }
    return resume.group(1);
  }
}
