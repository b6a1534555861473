package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A script has no terminal, and reads only JSON and exit statuses. */
// Takes about 90 s: a control plane of two under systemd comes up, and is restored.
@Tag("long")
class ScriptedRecoverIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("master-0", "master-1").kubernetes(true));

  private static final String AWS =
      "aws: {region: us-east-1, endpoint: '%s', zone: %s, publicZone: yes}\n";
  private static final List<String> CREDENTIALS = List.of("aws.accessKeyId", "aws.secretAccessKey");

  @TempDir Path folder;

  @AfterEach
  void forgetCredentials() {
    CREDENTIALS.forEach(System::clearProperty);
  }

  @Test
  void script_savesRehearsesRestoresAndReleases(Lab lab) throws Exception {
    CREDENTIALS.forEach(property -> System.setProperty(property, "lab"));
    try (TypedCommands typed = new TypedCommands(lab, folder)) {
      String site = json(typed, 0, "init", "core@master-0").path("text").asText();
      Files.writeString(
          folder.resolve("site.yaml"), site + AWS.formatted(lab.awsEndpoint(), lab.zoneId()));
      JsonNode saved = json(typed, 0, "save", "site.yaml", "s.db", "--master=master-1");
      assertThat(saved.path("clusterUid").asText()).hasSize(36);
      assertThat(json(typed, 0, "rehearse", "master-0", "s.db").path("keys"))
          .isEqualTo(saved.path("keys"));
      lab.host("master-1").powerOff();

      String[] options = {
        "site.yaml",
        "--lost=master-1",
        "--snapshot=" + folder.resolve("s.db"),
        "--hold-controllers",
        "--accept-dns-alias=etcd-1",
        "--deadline=20m"
      };
      assertForbiddenTunnelsAreNamed(lab, typed, options);
      JsonNode plan = json(typed, 0, with(options, "plan"));
      assertThat(plan.toString()).contains("acceptPublicZone", "acceptAlias(etcd-1)");
      // EC2 is the only witness of this site, and is asked by default.
      assertThat(plan.findValuesAsText("name")).contains("testimony");
      JsonNode held =
          json(typed, 6, with(options, "run", "--accept=" + plan.path("fingerprint").asText()));
      assertThat(controllers(lab)).isNotEqualTo("active");
      assertThat(held.path("standing").asText())
          .contains("The controllers are held")
          .endsWith("lists 1 voter.");
      String run = held.path("name").asText();
      awaitReadyApi(lab);
      assertThat(json(typed, 6, "resume", run).path("standing").asText())
          .startsWith("The API serves on master-0. The controllers are held");
      JsonNode listed = json(typed, 0, "report", "--details").at("/runs/0");
      assertThat(listed.path("name").asText()).isEqualTo(run);
      assertThat(listed.path("state").asText()).isEqualTo("STOPPED");
      assertThat(held.path("continueWith").asText())
          .isEqualTo("recover resume " + run + " --release-controllers");

      JsonNode done = json(typed, 0, "resume", run, "--release-controllers", "--limit=nodes=7m");

      assertThat(controllers(lab)).isEqualTo("active");
      assertThat(done.path("waits"))
          .anyMatch(wait ->
              wait.path("name").asText().equals("API ready")
                  && Duration.ofMillis(wait.path("limitMillis").asLong() + 1000).toMinutes() == 7);
      assertThat(done.at("/steps/0/limitMillis").asLong()).isBetween(1_100_000L, 1_200_000L);
    }
  }

  private static void assertForbiddenTunnelsAreNamed(Lab lab, TypedCommands typed, String[] options)
      throws IOException {
    permitTunnels(lab, "none");
    assertThat(json(typed, 1, "diagnose", "site.yaml").toString())
        .contains("NO_ACCESS", "AllowTcpForwarding")
        .doesNotContain("a minute");
    assertThat(json(typed, 4, "rehearse", "master-0", "s.db").toString())
        .contains("TUNNEL_REFUSED");
    permitTunnels(lab, "*:6443");
    assertThat(json(typed, 4, with(options, "plan")).toString())
        .containsPattern("forbids a tunnel to [0-9.]+:2379");
    permitTunnels(lab, "*:2379");
    assertThat(json(typed, 4, with(options, "plan")).toString())
        .containsPattern("forbids a tunnel to [0-9.]+:6443");
    permitTunnels(lab, "any");
  }

  private static void permitTunnels(Lab lab, String targets) {
    String script =
        "sed -i -e \"1i PermitOpen $1\" -e /^PermitOpen/d /etc/ssh/sshd_config && systemctl restart ssh";
    assertThat(lab.host("master-0").run("sh", "-c", script, "sh", targets).ok()).isTrue();
  }

  /** The restore has only just restarted the API server. */
  private static void awaitReadyApi(Lab lab) {
    String ask =
        "curl -ksf --retry 60 --retry-all-errors --retry-delay 1 https://127.0.0.1:6443/readyz";
    assertThat(lab.host("master-0").run(Duration.ofMinutes(2), "sh", "-c", ask).out())
        .isEqualTo("ok");
  }

  private static String controllers(Lab lab) {
    return lab.host("master-0")
        .run("systemctl", "is-active", "kube-controller-manager")
        .out()
        .strip();
  }

  private static JsonNode json(TypedCommands typed, int status, String... command)
      throws IOException {
    assertThat(typed.status(with(new String[] {"--json"}, command)))
        .as("%s%n%s", typed.out(), typed.err())
        .isEqualTo(status);
    return new ObjectMapper().readTree(typed.out());
  }
}
