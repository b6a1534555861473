package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The outages of a control plane in kubespray's layout: etcd is a unit, and kubeadm has made the
 * rest.
 */
public final class KubeadmByKubespray {
  private static final String CONVERT = HostScripts.load(KubeadmByKubespray.class, "kubespray.sh");
  private static final String END_PODS =
      "systemctl stop kubelet; pkill -KILL -x 'kube-apiserver|kube-controller|kube-scheduler'\n";
  private static final Outage.Kind TWO_MASTERS =
      new Outage.Kind(
          2, lab -> lab.kubeadm(true), true, true, KubeadmByKubespray::convertAndSave, List.of());

  private KubeadmByKubespray() {}

  /** {@return the outages, in the order in which they run} */
  public static List<Outage> all() {
    return List.of(
        Outage.of("kubespray-expired", TWO_MASTERS, "recover renew", KubeadmByKubespray::expire)
            .leavingAfterRenewal(
                KubeadmOutages.RENEWAL_TASKS.stream()
                    .filter(task -> !task.contains("/etcd/"))
                    .map(task -> task.replace("/pki/", "/ssl/"))
                    .toList()),
        Outage.of(
                "kubespray-all-damaged",
                TWO_MASTERS,
                "no voter that answers",
                KubeadmByKubespray::damage)
            .mendedBy(KubeadmByKubespray::restoreAndLookDuringHold)
            .losingChanges(),
        Outage.of("kubespray-mistake", TWO_MASTERS, "healthy", lab -> {})
            .mendedBy(KubeadmByKubespray::rewindAfterARollback)
            .losingChanges(),
        Outage.of(
                "kubespray-quorum-lost",
                TWO_MASTERS,
                "--own-data --lost master-1",
                KubeadmByKubespray::loseOne)
            .verifiedBy(KubeadmByKubespray::verifyTasks));
  }

  /** The first outage of a lab converts it. */
  private static String convertAndSave(OutageLab lab) {
    if (lab.lab()
        .host("master-0")
        .script("find /etc -maxdepth 1 -name etcd.env")
        .orThrow()
        .isBlank()) {
      String addresses =
          lab.members().stream()
              .map(name -> lab.lab().host(name).address())
              .collect(Collectors.joining(" "));
      lab.whileStopped("set -- " + addresses + "\n" + CONVERT, lab.memberNumbers());
      for (String master : lab.members()) {
        lab.await("the API server of " + master, () -> lab.kubectl(master, "get", "--raw=/readyz"));
      }
    }
    return lab.saveSnapshot();
  }

  private static void expire(OutageLab lab) {
    lab.on(END_PODS + KubeadmOutages.EXPIRE, lab.memberNumbers());
    lab.start(lab.memberNumbers());
  }

  private static void damage(OutageLab lab) {
    lab.on(OutageLab.END_UNIT, 0, 1);
    lab.on(Outages.BAD_DATABASE + "; systemctl start --no-block etcd", 0, 1);
    lab.awaitOn(Outages.CRASHED, 0, 1);
  }

  /** The API server of master-1 lists the survivor's etcd too, and would serve past the hold. */
  private static void restoreAndLookDuringHold(OutageLab lab) {
    String ssh = " --ssh-config " + lab.lab().sshConfig();
    lab.type(
        "printf 'yes\\nno\\n' | recover run master-0 --survivor master-0 --accept-member-list-of-snapshot --snapshot "
            + OutageLab.SNAPSHOT
            + ssh);
    lab.on("test -e /var/lib/cluster-recovery/controllers-held.json", 0);
    lab.on(
        "! pgrep -lx 'kube-apiserver|kube-controller|kube-scheduler' && ! ls /etc/kubernetes/manifests/*.yaml",
        1);
    lab.recover("resume " + lab.lastRun());
  }

  /** The first rewind is killed while it keeps the kubelet stopped, and kube-proxy runs on. */
  private static void rewindAfterARollback(OutageLab lab) {
    lab.killAt(
        "start etcd",
        "recover rewind master-0 --snapshot %s --ssh-config %s"
            .formatted(OutageLab.SNAPSHOT, lab.lab().sshConfig()));
    lab.recover("rollback " + lab.lastRun());
    lab.takeTasks();
    lab.await("a healthy cluster", () -> lab.recover("diagnose master-0"));
    Outages.rewind(lab);
  }

  private static void loseOne(OutageLab lab) {
    lab.lab().host("master-1").powerOff();
    lab.members().remove("master-1");
  }

  private static void verifyTasks(OutageLab lab) {
    String balancers =
        "Update each load balancer that lists the masters, also a proxy on the workers: remove %s. The SDK manages none here. master-0 still has an old address in /etc/hosts, /etc/kubernetes/manifests/kube-apiserver.yaml."
            .formatted(lab.lab().host("master-1").address());
    Check tasks =
        LeftTasks.check(
            List.of(
                LeftTasks.wiping(List.of("etcd2")),
                "Add new masters in place of master-1",
                LeftTasks.LOST_ETCD_SERVERS,
                balancers),
            lab.takeTasks().values().stream().flatMap(List::stream).toList());

    if (!tasks.ok()) {
      throw new IllegalStateException("wrong tasks: " + tasks.found());
    }
  }
}
