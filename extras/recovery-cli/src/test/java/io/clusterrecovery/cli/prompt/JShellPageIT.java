package io.clusterrecovery.cli.prompt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import io.clusterrecovery.testkit.internal.release.ManualCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The manual's walk-through is typed into the archive's prompt, line by line. */
// Takes about 200 s: a control plane of three comes up, loses two masters, and gets two new ones.
class JShellPageIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("master-0", "master-1", "master-2").kubernetes(true));

  private static final String AWS =
      "aws: {region: us-east-1, endpoint: '%s', zone: %s, targetGroups: ['%s']}\n";

  /** JShell begins the lines of an exception or of a compiler's error with a bar. */
  private static final String COMPLAINT = "(?m)^\\|  (Exception|Error)|REFUSED";

  @Test
  void page_typedAtATerminal_bringsTheControlPlaneBack(Lab lab, @TempDir Path home)
      throws IOException {
    prepare(lab, home);
    Map<String, String> environment =
        Map.of(
            "HOME",
            home.toString(),
            "JAVA_TOOL_OPTIONS",
            "-Duser.home=" + home,
            "AWS_ACCESS_KEY_ID",
            "lab",
            "AWS_SECRET_ACCESS_KEY",
            "lab");
    Path shell = Path.of("target/cluster-recovery/bin/shell").toAbsolutePath();
    StringBuilder screen = new StringBuilder();

    try (TypedTerminal terminal =
        new TypedTerminal(shell, home, environment, Duration.ofMinutes(12))) {
      screen.append(terminal.awaitPrompt());
      String code =
          ManualCode.withAddresses(
              String.join("", ManualCode.blocks("docs/jshell.md")),
              name -> lab.host(name).address());
      for (String line : code.lines().toList()) {
        String answer = terminal.type(line);
        screen.append(answer);
        assertThat(answer).as("%s", screen).doesNotContainPattern(COMPLAINT);
      }
      assertThat(terminal.type("open(\"master-0\").diagnose().isHealthy()"))
          .as("%s", screen)
          .contains("==> true");
    } finally {
      Files.writeString(Path.of("target/jshell-screen.txt"), screen);
    }

    assertThat(screen)
        .contains("  - point the record etcd-1.lab.test A", "book ==> Runbook")
        .doesNotContain("not checked");
    assertThat(
            kubectl(lab, "get", "nodes")
                .lines()
                .skip(1)
                .map(row -> row.replaceAll(" +(\\S+).*", " $1")))
        .containsExactly("master-0 Ready", "master-3 Ready", "master-4 Ready");
  }

  private static void prepare(Lab lab, Path home) throws IOException {
    Snapshot.save(
        EtcdCluster.at(lab.etcd().endpoint(lab.host("master-0")))
            .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
            .build(),
        home.resolve("snapshot.db"));
    String site = ClusterDescription.reader().sshConfig(lab.sshConfig()).siteFile("master-0");
    Files.writeString(
        home.resolve("site.yaml"),
        site + AWS.formatted(lab.awsEndpoint(), lab.zoneId(), lab.internalTargetGroup()));
    List.of("master-3", "master-4").forEach(lab::create);
    List.of("master-1", "master-2").forEach(name -> lab.host(name).powerOff());
    Files.copy(lab.sshConfig(), Files.createDirectory(home.resolve(".ssh")).resolve("config"));
  }

  private static String kubectl(Lab lab, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                lab.bin().resolve("kubectl").toString(),
                "--kubeconfig=" + lab.kubeconfig(lab.host("master-3"))));
    command.addAll(List.of(arguments));
    return new String(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .start()
            .getInputStream()
            .readAllBytes(),
        UTF_8);
  }
}
