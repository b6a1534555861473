package io.clusterrecovery.drill.outages;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.DrillObjects;
import io.clusterrecovery.drill.LabApi;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.drill.OperatorShell;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes a backup, destroys all masters, types what the diagnosis advises, and checks the cluster on
 * the new hosts by other means than the SDK.
 */
public final class TotalLossDrill {

  private static final String AWS =
      "aws:\n  endpoint: %s\n  region: us-east-1\n  targetGroups: ['%s', '%s']\n";

  /** The status of a shell whose command was killed by SIGKILL. */
  private static final int KILLED = 128 + 9;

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
    try (OutageLab lab = new OutageLab(platform.kind(), reports, out)) {
      List<Check> checks = new TotalLossDrill(platform, lab).run(objects, killAt);
      checks.forEach(
          check ->
              out.printf(
                  "%-6s %-18s %s%n", check.ok() ? "held" : "FAILED", check.id(), check.found()));
      out.println("files: " + lab.folder());
      return checks.stream().allMatch(Check::ok);
    } catch (IOException | RuntimeException e) {
      out.println("drill: " + FailureText.of(e));
      return false;
    }
  }

  private List<Check> run(int objects, List<String> killAt) throws IOException {
    platform.prepare(lab);
    DrillObjects writer = new DrillObjects(LabApi.client(lab.lab().kubeconfig()));
    writer.makeNamespace();
    writer.write("early", objects);
    Map<String, String> digests = DrillObjects.digests(lab.etcdctl("master-0"), "early");
    Lab hosts = lab.lab();
    BackupSite.write(
        lab,
        BackupSite.uid(lab),
        AWS.formatted(hosts.awsEndpoint(), hosts.internalTargetGroup(), hosts.externalTargetGroup())
            + platform.siteLines(hosts));
    lab.recover("backup take site.yaml");
    lab.recover("backup verify site.yaml --age-key key.txt");
    List<LabHost> masters = platform.lose(lab);
    List<String> tasks = recover(masters, killAt).tasks();
    List<String> names = masters.stream().map(LabHost::name).sorted().toList();
    List<Check> checks = new ArrayList<>();
    for (String name : names) {
      checks.add(
          Check.of(
              "members",
              () ->
                  Check.equal(
                      "members: " + name, names, OutageDrill.voters(lab, lab.etcdctl(name)))));
      checks.add(
          Check.of(
              "objects",
              () ->
                  new Check(
                      "objects: " + name,
                      digests.size() == objects
                          && digests.equals(DrillObjects.digests(lab.etcdctl(name), "early")),
                      "the digests of %s objects were compared".formatted(objects))));
    }
    checks.add(
        Check.of(
            "nodes",
            () ->
                new Check(
                    "nodes",
                    true,
                    lab.kubectl(
                                names.get(0),
                                Stream.concat(
                                        Stream.of("wait", "--for=condition=Ready", "--timeout=2m"),
                                        names.stream().map(name -> "node/" + name))
                                    .toArray(String[]::new))
                            .lines()
                            .count()
                        + " masters are Ready")));
    checks.addAll(platform.checks(lab, masters));
    List<String> gone = lab.members().stream().filter(old -> !names.contains(old)).toList();
    checks.add(
        LeftTasks.check(
            List.of(LeftTasks.wiping(gone), "Put the new masters into the site file"), tasks));
    checks.add(
        Check.equal(
            "secrets left here",
            List.of(),
            BackupSite.unencrypted(lab, DrillObjects.content("early-00001"))));
    return checks;
  }

  private OutageLab.Typed recover(List<LabHost> masters, List<String> killAt) throws IOException {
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
      if (lab.type(
                  command + " --details",
                  Pattern.compile("(?m)[0-9] (s|min) +" + Pattern.quote(point)).asPredicate())
              .status()
          != KILLED) {
        throw new IllegalStateException(
            "the recovery has ended before the point '%s'".formatted(point));
      }
      try (Stream<Path> runs = Files.list(OperatorShell.runs(lab.folder()))) {
        command = "recover resume " + runs.findFirst().orElseThrow().getFileName() + ssh;
      }
    }
    OutageLab.Typed last = lab.type(command);
    OutageLab.require(last);
    return last;
  }
}
