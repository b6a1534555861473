package io.clusterrecovery.drill.outages;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A cluster's year: the first site file and the first backup must still work when none of their
 * masters is left.
 */
final class KubeadmYear {
  private static final String CHECK = "check site.yaml --age-key key.txt";

  private KubeadmYear() {}

  static Outage outage() {
    Outage.Kind kind =
        new Outage.Kind(3, lab -> lab.kubeadm(true), true, true, KubeadmYear::setUp, List.of());
    return Outage.of("kubeadm-year", kind, "--own-host", KubeadmYear::live)
        .seenFrom("site.yaml")
        .mendedBy(KubeadmYear::recover)
        .verifiedBy(lab -> lab.recover(CHECK))
        .losingChanges();
  }

  /** The diagnosis finds the backup by itself. */
  private static String setUp(OutageLab lab) {
    lab.type("recover check master-0 --ssh-config " + lab.lab().sshConfig());
    try {
      BackupSite.write(
          lab, BackupSite.uid(lab), Kubeadm.siteLines(lab.lab()) + BackupSite.aws(lab.lab()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    lab.recover("backup take site.yaml");
    return "";
  }

  private static void live(OutageLab lab) {
    Lab hosts = lab.lab();
    hosts.host("master-2").powerOff();
    replace(lab, "master-2", hosts.create("master-3"));
    replace(lab, "master-0", hosts.createInPlaceOf(hosts.host("master-0"), "master-4"));
    hosts.host("master-1").powerOff();
    replace(lab, "master-1", hosts.create("master-5"));
    // Each remedy may have taken a backup.
    OutageLab.require(
        lab.type(
            "true; mkdir later; ls backups/*.age | sed 1d | while read -r file; do mv \"$file\"* later; done"));
    hosts.host("master-3").powerOff();
    hosts.host("master-5").powerOff();
    lab.members().retainAll(List.of("master-4"));
    Outages.crash(lab, Outages.BAD_DATABASE, 4);
  }

  private static void replace(OutageLab lab, String old, LabHost fresh) {
    // The lost master may have been the leader.
    lab.members().stream()
        .filter(name -> !name.equals(old))
        .forEach(
            name -> lab.await("a leader", () -> lab.etcdctl(name).run("get", "/outage/early")));
    lab.recover("replace site.yaml %s --new %s=%s".formatted(old, fresh.name(), fresh.address()));
    lab.members().remove(old);
    lab.members().add(fresh.name());
  }

  private static String ownHost(OutageLab lab) {
    return " --own-host " + lab.lab().host("master-4").address();
  }

  private static void recover(OutageLab lab) {
    String screen =
        lab.type("recover diagnose site.yaml --ssh-config " + lab.lab().sshConfig()).screen();
    // No master of the file is left, so the screen asks whether master-4 is this cluster's.
    String answer = OutageDrill.firstCommands(screen).get(0);
    for (String command : OutageDrill.firstCommands(lab.type(answer).screen())) {
      OutageLab.require(lab.type(command.replace("FILE", "key.txt")));
    }
    List<String> fresh = List.of("master-6", "master-7");
    lab.recover(
        "add site.yaml"
            + ownHost(lab)
            + " --new "
            + fresh.stream()
                .map(name -> name + "=" + lab.lab().create(name).address())
                .collect(Collectors.joining(",")));
    lab.members().addAll(fresh);
    // The run's last task is to correct the file.
    lab.recover("init site.yaml -o today.yaml" + ownHost(lab));
    OutageLab.require(lab.type("true; mv today.yaml site.yaml"));
  }
}
