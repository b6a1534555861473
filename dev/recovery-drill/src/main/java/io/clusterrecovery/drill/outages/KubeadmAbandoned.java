package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.OperatorShell;
import io.clusterrecovery.internal.shared.text.Quoting;

/**
 * Two restores lose their operator's machine: one while it moves the data, and one during its hold.
 */
final class KubeadmAbandoned {
  /** The exit status of a run that waits for a decision. */
  private static final int WAITS = 6;

  private KubeadmAbandoned() {}

  static Outage outage() {
    return Outage.of(
            "kubeadm-abandoned",
            KubeadmOutages.ONE_MASTER,
            "First roll back",
            KubeadmAbandoned::stopAtTheMoves)
        .mendedBy(KubeadmAbandoned::stopAtTheHold)
        .losingChanges();
  }

  private static void stopAtTheMoves(OutageLab lab) {
    Outages.crash(lab, Outages.BAD_DATABASE, 0);
    lab.killAt("move the restored data into place", "recover run" + restoreArguments(lab));
    abandonElsewhere(lab);
  }

  /** The drill then follows the advice to release the controllers. */
  private static void stopAtTheHold(OutageLab lab) {
    String screen =
        lab.type("recover diagnose master-0 --ssh-config " + lab.lab().sshConfig()).screen();
    OutageLab.require(lab.type(OutageDrill.firstCommands(screen).get(0)));
    String held = restoreArguments(lab) + " --hold-controllers";
    // The fingerprint changes while the kubelet starts the damaged etcd again.
    lab.await(
        "a restore that holds the controllers",
        () -> {
          String fingerprint =
              lab.type("recover plan" + held)
                  .screen()
                  .replaceFirst("(?s).*Fingerprint: (\\w+).*|.*", "$1");
          if (lab.type("recover run%s --accept %s".formatted(held, fingerprint)).status()
              != WAITS) {
            throw new IllegalStateException("the run does not wait for a release");
          }
        });
    abandonElsewhere(lab);
  }

  private static void abandonElsewhere(OutageLab lab) {
    String run = lab.lastRun();
    OutageLab.require(
        lab.type(
            "true; mv %s gone-%s"
                .formatted(
                    Quoting.ifNeeded(OperatorShell.runs(lab.folder()).resolve(run).toString()),
                    run)));
    lab.recover("rollback %s --abandon --site master-0".formatted(run));
    lab.takeTasks();
  }

  private static String restoreArguments(OutageLab lab) {
    return " master-0 --snapshot %s --accept-member-list-of-snapshot --ssh-config %s"
        .formatted(OutageLab.SNAPSHOT, lab.lab().sshConfig());
  }
}
