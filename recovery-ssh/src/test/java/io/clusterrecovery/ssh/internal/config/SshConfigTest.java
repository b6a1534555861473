package io.clusterrecovery.ssh.internal.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.internal.connection.SshSettings;
import io.clusterrecovery.ssh.internal.login.KeyFile;
import io.clusterrecovery.ssh.internal.login.Login;
import io.clusterrecovery.ssh.internal.transport.SshOptions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SshConfigTest {
  @TempDir Path home;

  @Test
  void settings_everyKeyword_isTaken() throws IOException {
    SshSettings host =
        settings(
            """
            Host master-0
              HostName 10.0.0.10
              Port 2222
              User core
              IdentityFile ~/.ssh/%r@%h
              IdentityFile %d/keys/${WHICH}
              UserKnownHostsFile ~/known "/var/lib/known hosts"
              GlobalKnownHostsFile none
              HostKeyAlias master
              IdentitiesOnly yes
              IdentityAgent ~/agent
              StrictHostKeyChecking no
            """);
    assertThat(host.address()).isEqualTo("10.0.0.10:2222");
    assertThat(host.user()).isEqualTo("core");
    assertThat(host.login().named()).isFalse();
    assertThat(host.login().agentOnlyFor()).isTrue();
    assertThat(host.login().agent()).isEqualTo(home.resolve("agent"));
    assertThat(host.login().files())
        .extracting(KeyFile::file)
        .containsExactly(home.resolve(".ssh/core@10.0.0.10"), home.resolve("keys/this"));
    assertThat(host.trust().knownHosts())
        .containsExactly(home.resolve("known"), Path.of("/var/lib/known hosts"));
    assertThat(host.trust().alias()).isEqualTo("master");
    assertThat(host.via()).isNull();
  }

  @Test
  void settings_portByTheNameOfItsService_isTaken() throws IOException {
    assertThat(settings("Host master-0\n  Port ssh\n").address()).isEqualTo("master-0");
    assertThatThrownBy(() -> settings("Host master-0\n  Port no-such-service\n"))
        .hasMessageContaining("'no-such-service' is neither a port nor a service");
  }

  @Test
  void settings_nothingSaid_areThoseOfOpenssh() throws IOException {
    SshSettings host = settings("Host other\n  User x\n");
    assertThat(host.address()).isEqualTo("master-0");
    assertThat(host.user()).isEqualTo(System.getProperty("user.name"));
    assertThat(host.login()).isEqualTo(Login.byDefault(home, environment()));
    assertThat(host.trust().knownHosts())
        .startsWith(home.resolve(".ssh/known_hosts"), home.resolve(".ssh/known_hosts2"))
        .endsWith(Path.of("/etc/ssh/ssh_known_hosts2"));
  }

  @Test
  void settings_setByTheCaller_winOverTheFile() throws IOException {
    SshOptions options = options("Host *\n  Port 2222\n  User core\n  ProxyJump bastion\n");
    options.port.set(22);
    options.user.set("root");
    options.knownHosts.set(List.of(Path.of("/k")));
    options.identity.set(new KeyFile(Path.of("/id"), null));
    options.via.set(options("Host *\n  HostName 10.9.9.9\n").transport());
    SshSettings host = options.settings();
    assertThat(host.address()).isEqualTo("master-0");
    assertThat(host.user()).isEqualTo("root");
    assertThat(host.trust().knownHosts()).containsExactly(Path.of("/k"));
    assertThat(host.login().files()).extracting(KeyFile::file).containsExactly(Path.of("/id"));
    assertThat(host.via()).extracting(SshSettings::address).isEqualTo("10.9.9.9");
  }

  @Test
  void settings_userBeforeTheName_winsOverTheFile() throws IOException {
    Path file = write("Host master-0\n  HostName 10.0.0.10\n  User root\n");
    SshSettings host =
        new SshOptions(new ConfiguredHost("core@master-0", List.of(file), home, environment()))
            .settings();
    assertThat(host.user()).isEqualTo("core");
    assertThat(host.address()).isEqualTo("10.0.0.10");
  }

  @Test
  void settings_jumps_areTakenInOrderEachByItsOwnEntry() throws IOException {
    SshSettings host =
        settings(
            """
            Host master-0
              ProxyJump me@outer:2200,inner
            Host outer
              HostName 10.0.0.1
              User nobody
              ProxyJump gate
            Host inner
              HostName 10.0.0.2
              ProxyJump none
            Host *
              User core
            """);
    SshSettings inner = via(host);
    assertThat(inner.address()).isEqualTo("10.0.0.2");
    assertThat(inner.user()).isEqualTo("core");
    SshSettings outer = via(inner);
    assertThat(outer.address()).isEqualTo("10.0.0.1:2200");
    assertThat(outer.user()).isEqualTo("me");
    assertThat(via(outer).address()).isEqualTo("gate");
    assertThat(via(outer).via()).isNull();
  }

  @Test
  void settings_jumpAsAUserOfADirectory_splitsAtTheLastAt() throws IOException {
    SshSettings jump = via(settings("ProxyJump jdoe@corp.example.com@gate:2200\n"));
    assertThat(jump.user()).isEqualTo("jdoe@corp.example.com");
    assertThat(jump.address()).isEqualTo("gate:2200");
  }

  @Test
  void settings_jumpForEverybody_isNotForTheJumpHostItself() throws IOException {
    SshSettings host = settings("Host *\n  ProxyJump bastion\n");
    assertThat(via(host).address()).isEqualTo("bastion");
    assertThat(via(host).via()).isNull();
  }

  @Test
  void settings_jumpsInACircle_areMisuse() throws IOException {
    SshOptions circle =
        options("Host master-0\n  ProxyJump a\nHost a\n  ProxyJump b\nHost b\n  ProxyJump a\n");
    assertThatIllegalStateException()
        .isThrownBy(circle::settings)
        .withMessageContaining("form a circle");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ProxyCommand ssh -W %h:%p %r@\"gate\" # %n%% | ssh -W 10.0.0.9:2222 core@\"gate\" #"
            + " master-0%",
        "proxycommand=nc $HOST %p | nc $HOST 2222",
        "ProxyCommand None | ''",
        "ProxyCommand a;ProxyJump gate | a",
        "ProxyJump none;ProxyCommand a | ''",
      })
  void settings_proxyCommand_isWhatOpensshRuns(String lines, String command) throws IOException {
    String common = "Host *\n  HostName 10.0.0.9\n  User core\n  Port 2222\n  ";
    SshSettings host = settings(common + lines.replace(";", "\n  "));
    assertThat(host.via()).isNull();
    assertThat(host.command())
        .isEqualTo(command.isEmpty() ? List.of() : List.of("/bin/sh", "-c", "exec " + command));
  }

  @Test
  void settings_userOfADirectory_isTextInTheProxyCommand() throws IOException {
    SshSettings host = settings("User CORP\\jdoe\nProxyCommand gate %r\n");
    assertThat(host.user()).isEqualTo("CORP\\jdoe");
    assertThat(host.command()).endsWith("exec gate CORP\\\\jdoe");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "user core | true",
        "!user core | false",
        "host=10.0.0.9 user=core | true",
        "HOST 10.0.0.9 !originalhost master-* | false",
        "originalhost master-0 exec \"test %p = 2222 && test a=a = a=a\" | true",
        "exec false | false",
        "originalhost other exec \"touch DIR/was-run\" | false",
        "final all | true",
        "canonical | false",
        "tagged a,b | true",
        "localnetwork 10.0.0.0/8 | false",
        "originalhost other localnetwork | false",
      })
  void settings_match_appliesIfAllConditionsHold(String conditions, boolean holds)
      throws IOException {
    String common = "HostName 10.0.0.9\nUser core\nPort 2222\nTag b\nMatch ";
    SshConfig config =
        read(common + conditions.replace("DIR", home.toString()) + "\n  HostKeyAlias matched\n");
    assertThat(config.first("hostkeyalias").isPresent()).isEqualTo(holds);
    assertThat(home.resolve("was-run")).doesNotExist();
  }

  @Test
  void settings_fileOfAnotherEditor_readsLikeACleanOne() throws IOException {
    Files.createDirectories(home.resolve(".ssh"));
    String text =
        "\uFEFFHOST master-0\r\n# B\u00fcro\r\nport\t=\t2222  \r\n  IDENTITIESONLY Yes\r\n\r\n";
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
      String written = charset.equals(StandardCharsets.UTF_8) ? text : text.substring(1);
      Path file = Files.writeString(home.resolve(".ssh/config"), written, charset);
      SshSettings host =
          new SshOptions(new ConfiguredHost("master-0", List.of(file), home, environment()))
              .settings();
      assertThat(host.port()).isEqualTo(2222);
      assertThat(host.login().agentOnlyFor()).isTrue();
    }
  }

  /** The users are those that {@code ssh -G} of OpenSSH 9.2 prints. */
  @ParameterizedTest
  @CsvSource({"a[b, included", "a[*, included", "[a-c][b, included", "[z-a]*, other"})
  void settings_includeWithBracketsThatAreNoSet_readsWhatSshReads(String pattern, String user)
      throws IOException {
    Files.createDirectories(home.resolve(".ssh"));
    Files.writeString(home.resolve(".ssh/a[b"), "User included\n");

    assertThat(read("Include " + pattern + "\nUser other\n").first("user")).contains(user);
  }

  @Test
  void settings_includeAndMatch_applyWhereTheyStand() throws IOException {
    Files.createDirectories(home.resolve(".ssh/config.d"));
    Files.writeString(home.resolve(".ssh/config.d/10-a.conf"), "Port 2201\nHost x\n  User x\n");
    Files.writeString(home.resolve(".ssh/config.d/20-b.conf"), "Port 2202\n");
    Files.writeString(home.resolve(".ssh/config.d/.hidden.conf"), "Port 2203\n");
    SshConfig config =
        read(
            """
            Match exec "false"
              User never
            Host nobody
              Include config.d/*.conf
            Match originalhost master-*
              Include ~/.ssh/config.d/*.conf missing/*
              HostName %h.example.com
            Match host *.example.com
              User core
            Match host master-0
              User late
            Match all
              HostKeyAlias a
            """);
    assertThat(config.first("port")).contains("2201");
    assertThat(config.hostName()).isEqualTo("master-0.example.com");
    assertThat(config.all("user")).containsExactly("core");
    assertThat(config.first("hostkeyalias")).contains("a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host \"a\n",
        "Host *\n  Port 0\n",
        "Host *\n  Port x\n",
        "Host *\n  HostName -oProxyCommand=x\n",
        "Host *\n  ProxyJump :22\n",
        "Host *\n  IdentityFile ~/%Z\n",
        "Include config\n",
      })
  void settings_cannotBeUnderstood_areRefusedBeforeAnythingIsDone(String text) {
    assertThatThrownBy(() -> settings(text))
        .isInstanceOf(RefusedException.class)
        .extracting("code")
        .isEqualTo(Code.FILE_UNREADABLE);
  }

  @Test
  void fromConfig_fileNotThere_isRefused() {
    assertThatThrownBy(() -> SshHost.fromConfig("a", home.resolve("none")))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("none does not exist");
  }

  private static SshSettings via(SshSettings host) {
    return Objects.requireNonNull(host.via());
  }

  private SshSettings settings(String text) throws IOException {
    return options(text).settings();
  }

  private SshOptions options(String text) throws IOException {
    return new SshOptions(
        new ConfiguredHost("master-0", List.of(write(text)), home, environment()));
  }

  @Test
  void read_otherEncodingInAValue_isRefusedOnlyWhereItApplies() throws IOException {
    Path file = write("");
    Files.writeString(file, "# für alle\nHost büro\nUser jörg\nHost a\nUser jürgen\n", ISO_8859_1);

    SshConfig.read("b", List.of(file), home, environment()).requireUnderstood();
    assertThatThrownBy(SshConfig.read("a", List.of(file), home, environment())::requireUnderstood)
        .hasMessageContaining(file + ", line 5 is not UTF-8");
  }

  private SshConfig read(String text) throws IOException {
    return SshConfig.read("master-0", List.of(write(text)), home, environment());
  }

  private Path write(String text) throws IOException {
    Files.createDirectories(home.resolve(".ssh"));
    return Files.writeString(home.resolve(".ssh/config"), text);
  }

  private static Map<String, String> environment() {
    return Map.of("WHICH", "this", "SSH_AUTH_SOCK", "/run/agent");
  }
}
