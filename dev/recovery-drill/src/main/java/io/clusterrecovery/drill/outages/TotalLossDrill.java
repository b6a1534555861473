package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.DrillObjects;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes a backup, destroys all masters, types what the diagnosis advises, and checks the cluster on
 * the new hosts by other means than the SDK.
 */
public final class TotalLossDrill {

  private final TotalLoss platform;
  private final OutageLab lab;

  private TotalLossDrill(TotalLoss platform, OutageLab lab) {
    this.platform = platform;
    this.lab = lab;
  }

  /**
   * {@return whether all checks have held}
   *
   * @param killAt some of the platform's points; the recovery is killed at each, and resumed
   */
  public static boolean run(
      TotalLoss platform, int objects, List<String> killAt, Path reports, PrintStream out) {
    return OutageLab.drill(
        platform.kind(),
        reports,
        out,
        lab -> new TotalLossDrill(platform, lab).run(objects, killAt));
  }

  private List<Check> run(int objects, List<String> killAt) throws IOException {
    platform.prepare(lab);
    WrittenObjects written = WrittenObjects.write(lab, objects);
    Lab hosts = lab.lab();
    BackupSite.write(lab, BackupSite.uid(lab), BackupSite.aws(hosts) + platform.siteLines(hosts));
    lab.recover("backup take site.yaml");
    lab.recover("backup verify site.yaml --age-key key.txt");
    List<LabHost> masters = platform.lose(lab);
    List<String> tasks = recover(masters, killAt).tasks();
    List<String> names = masters.stream().map(LabHost::name).sorted().toList();
    List<Check> checks = new ArrayList<>(written.check(names));
    checks.addAll(platform.checks(lab, masters));
    List<String> gone = lab.members().stream().filter(old -> !names.contains(old)).toList();
    List<String> left = new ArrayList<>(List.of(LeftTasks.wiping(gone), LeftTasks.SITE_FILE));
    if (hosts.hosts().stream().anyMatch(host -> host.name().startsWith("worker"))) {
      left.add(LeftTasks.UNKNOWN_WORKERS);
    }
    checks.add(LeftTasks.check(left, tasks));
    checks.add(
        Check.equal(
            "secrets left here",
            List.of(),
            BackupSite.unencrypted(lab, DrillObjects.content("early-00001"))));
    if (killAt.isEmpty()) {
      checks.addAll(lab.cutPower(names));
    }
    return checks;
  }

  private OutageLab.Typed recover(List<LabHost> masters, List<String> killAt) {
    String ssh = " --ssh-config " + lab.lab().sshConfig();
    String screen = lab.type("recover diagnose site.yaml" + ssh).screen();
    String command =
        OutageDrill.firstCommands(
                screen.substring(Math.max(0, screen.indexOf("If all masters are gone"))))
            .stream()
            .filter(line -> line.contains("--age-key"))
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException("the diagnosis does not advise the backup"))
            .replace("FILE", "key.txt");
    for (LabHost master : masters) {
      command = command.replaceFirst("NAME=ADDRESS", master.name() + "=" + master.address());
    }
    for (String point : killAt) {
      command = lab.killAt(point, command) + ssh;
    }
    OutageLab.Typed last = lab.type(command);
    OutageLab.require(last);
    return last;
  }
}
