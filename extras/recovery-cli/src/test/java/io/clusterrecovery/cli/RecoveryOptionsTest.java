package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.testkit.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class RecoveryOptionsTest {
  @TempDir Path folder;

  @Test
  void build_secondFileWhereBackupsHaveOne_isRefused() throws Exception {
    RecoveryOptions options =
        typed("--lost=b,c", "--snapshot=snapshot.db", "--static-resources=files.tar.gz");
    ClusterRestore restore = options.of(site("kubeadm"));

    assertThatThrownBy(restore::build)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("a backup of the platform 'kubeadm' has one file.");
  }

  @Test
  void lists_withCommasAndBlanks_areTakenApart() throws Exception {
    RecoveryOptions options = typed("--lost=b, c", "--own-data", "--new=d=10.0.0.4, b = 10.0.0.2");

    assertThat(options.lost).containsExactly("b", "c");
    assertThat(RemedyArguments.masters(options.fresh))
        .containsExactly(new Master("d", "10.0.0.4"), new Master("b", "10.0.0.2"));
  }

  @Test
  void masters_furtherAddresses_areTakenApart() {
    List<Master> fresh = RemedyArguments.masters(List.of("d=10.0.0.4 + fd00::4+d.example.com"));

    assertThat(fresh).extracting(Master::address).containsExactly("10.0.0.4");
    assertThat(fresh.get(0).addresses()).contains("10.0.0.4", "fd00::4", "d.example.com");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "d=10.0.0.313|neither an IP address nor a host name",
        "d=|neither an IP address nor a host name",
        "d=10.0.0.4+|neither an IP address nor a host name",
        "Master_3=10.0.0.4|cannot be the name of a node",
        "d|--new takes NAME=ADDRESS",
        "d=10.0.0.4,d=10.0.0.5|the address of d at 10.0.0.4",
        "d=10.0.0.3|the address of c at 10.0.0.3",
        "a=10.0.0.4|the address of a at 10.0.0.1",
        "d=10.0.0.4,e=10.0.0.4|the address of d at 10.0.0.4"
      })
  void fresh_masterThatCannotJoin_isRefused(String fresh, String message) throws Exception {
    RecoveryOptions options = typed("--lost=b", "--survivor=a", "--own-data", "--new=" + fresh);
    ClusterDescription site = site("kubeadm");

    assertThatThrownBy(() -> options.of(site).build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void site_addressOutOfRange_isRefused() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("site.yaml"), "platform: kubeadm\nmasters: {a: 10.0.0.311}");

    assertThatThrownBy(() -> ClusterDescription.read(file))
        .hasMessageContaining("'10.0.0.311' is not an IP address");
  }

  private RecoveryOptions typed(String... options) {
    CommandLine line = Recover.commandLine(folder);
    line.parseArgs(TypedCommands.with(options, "run", "site.yaml"));
    RunCommand run = requireNonNull(line.getSubcommands().get("run")).getCommand();
    return run.options;
  }

  private ClusterDescription site(String platform) throws IOException {
    Map<String, FakeHost> hosts = new HashMap<>();
    for (String address : List.of("10.0.0.1", "10.0.0.2", "10.0.0.3")) {
      hosts.put(address, FakeHost.named(address).unreachable(true));
    }
    FakeHost empty = FakeHost.named("10.0.0.4");
    empty.on("node-name.sh").prints("a\n");
    hosts.put("10.0.0.4", empty);
    return ClusterDescription.reader()
        .hosts(hosts)
        .read(
            Files.writeString(
                folder.resolve("site.yaml"),
                "platform: %s\nmasters: {a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3}\n"
                    .formatted(platform)));
  }
}
