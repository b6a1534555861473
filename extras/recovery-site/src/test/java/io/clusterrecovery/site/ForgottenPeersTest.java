package io.clusterrecovery.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.internal.shared.HostScripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForgottenPeersTest {

  private static final ClusterHost LONE =
      new ClusterHost(
          new Master("m0", "10.0.0.10"),
          "m0",
          EnumSet.allOf(ClusterHost.Role.class),
          "m0",
          Optional.empty(),
          Optional.empty());

  @ParameterizedTest
  @CsvSource({
    "NO_SOUND_DATA, CRASHING, true, recover replace m0 --own-host 10.0.0.11 --keep-cluster-of m1",
    "EMPTY_CLUSTER, SERVING, true, recover replace m0 --own-host 10.0.0.11 --keep-cluster-of m1",
    "NO_SOUND_DATA, STOPPED, false, recover diagnose --own-host 10.0.0.11",
    "HEALTHY, SERVING, true, recover diagnose --own-host 10.0.0.11"
  })
  void addTo_anotherHostListsTheLoneOne_leadsThereInPlaceOfARestore(
      Situation situation, MemberHealth.Etcd etcd, boolean quorum, String first) {
    ForgottenPeers peers =
        new ForgottenPeers(
            LONE, List.of(new ForgottenPeers.Claim("m1", "10.0.0.11", 3, quorum)), List.of());

    EtcdDiagnosis found = peers.addTo(diagnosis(situation, etcd));

    assertThat(found.situation()).isNotEqualTo(Situation.HEALTHY);
    assertThat(found.advice())
        .allMatch(advice -> advice.needs() == Advice.Need.CHOICE)
        .extracting(advice -> String.join(" ", advice.commands().get(0).words()))
        .containsExactly(first, "recover diagnose --foreign-host 10.0.0.11");
  }

  @Test
  void addTo_tracesLeadOnlyToSilentHosts_namesThemAndKeepsTheRestore() {
    ForgottenPeers peers = new ForgottenPeers(LONE, List.of(), List.of("10.0.0.11"));
    EtcdDiagnosis found = diagnosis(Situation.NO_SOUND_DATA, MemberHealth.Etcd.STOPPED);

    assertThat(peers.addTo(found)).isEqualTo(found);
    assertThat(peers.findNote(found).orElseThrow()).contains("has had peers at 10.0.0.11");
  }

  @Test
  void objection_anotherHostListsTheLoneOne_asksWhoseItIs() {
    ForgottenPeers.Claim claim = new ForgottenPeers.Claim("m1", "10.0.0.11", 3, true);

    assertThat(
            new ForgottenPeers(LONE, List.of(claim), List.of()).objection().orElseThrow().found())
        .startsWith("This cluster may live on at m1 (10.0.0.11)");
    assertThat(new ForgottenPeers(LONE, List.of(), List.of("10.0.0.11")).objection()).isEmpty();
  }

  @Test
  void script_connectionsAndLog_givesEachHostOnce(@TempDir Path bin) throws IOException {
    standIn(
        bin.resolve("ss"),
        """
        ESTAB 0 0 [::ffff:10.0.0.10]:2380 [::ffff:10.0.0.11]:40000
        TIME-WAIT 0 0 [fd00::10]:2380 [fd00::12]:40001
        """);
    standIn(
        bin.resolve("journalctl"),
        """
        {"msg":"added member","added-peer-peer-urls":["https://etcd-3.test:2380"]}
        {"msg":"added new remote peer","remote-peer-urls":["https://10.0.0.11:2380"]}
        """);
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh", "-c", HostScripts.load(ForgottenPeers.class, "peer-traces.sh"), "sh", "2380");
    shell.environment().put("PATH", bin + ":" + System.getenv("PATH"));

    assertThat(new String(shell.start().getInputStream().readAllBytes(), UTF_8).lines())
        .startsWith("10.0.0.11", "fd00::12")
        .contains("etcd-3.test")
        .doesNotHaveDuplicates();
  }

  private static void standIn(Path program, String output) throws IOException {
    Files.writeString(program, "#!/bin/sh\ncat <<'END'\n" + output + "END\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }

  private static EtcdDiagnosis diagnosis(Situation situation, MemberHealth.Etcd etcd) {
    Advice restore =
        new Advice(
            Advice.Action.RESTORE_SNAPSHOT,
            "Restore.",
            List.of("m0"),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Advice.Need.SNAPSHOT);
    return new EtcdDiagnosis(
        situation,
        "It is so.",
        List.of(
            new MemberHealth(
                "m0",
                MemberHealth.Host.ANSWERS,
                etcd,
                MemberHealth.Data.SOUND,
                OptionalLong.of(1),
                List.of())),
        List.of(),
        List.of(restore),
        Optional.empty());
  }
}
