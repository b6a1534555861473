package io.clusterrecovery.etcd.internal.components;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RunHere;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.lab.CertificateAuthority;
import io.clusterrecovery.testkit.internal.lab.KeyAndCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real script on files of this machine; only the list of processes is printed. */
class DifferencesTest {
  private static final String OLD =
      Base64.getEncoder().encodeToString("the old key, with 32 bytes in it".getBytes(UTF_8));
  private static final String NEW =
      Base64.getEncoder().encodeToString("sixteen new ones".getBytes(UTF_8));
  private static final String TOKENS =
      "--service-account-key-file=@a.key --service-account-signing-key-file=@a.key";

  @TempDir static Path folder;

  @BeforeAll
  static void writeFiles() throws IOException {
    for (String name : List.of("a", "b")) {
      CertificateAuthority authority = CertificateAuthority.create("same-name");
      Files.writeString(folder.resolve(name + ".crt"), authority.certificate());
      Files.writeString(
          folder.resolve("both.crt"),
          authority.certificate(),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      Files.writeString(folder.resolve(name + ".key"), authority.key());
      KeyAndCertificate leaf =
          authority.issue("leaf", List.of(), List.of(name.equals("a") ? "10.96.0.1" : "10.0.0.2"));
      Files.writeString(folder.resolve(name + ".pem"), leaf.key() + leaf.certificate());
    }
    String config =
        "resources:\r\n- resources: [%s]\r\n  providers: [{aescbc: {keys: [%s]}}, {identity: {}}]\r\n";
    String old = "{name: one, secret: \"%s\"}".formatted(OLD);
    String next = "{name: two, secret: %s}".formatted(NEW);
    Files.writeString(folder.resolve("old"), config.formatted("secrets", old));
    Files.writeString(
        folder.resolve("other"), config.formatted("secrets", next.replace("two", "one")));
    Files.writeString(folder.resolve("added"), config.formatted("secrets", old + ", " + next));
    Files.writeString(folder.resolve("turned"), config.formatted("secrets", next + ", " + old));
    Files.writeString(folder.resolve("all"), config.formatted("'*.'", old));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # m0 and m2 | m1 | result | words
          --client-ca-file=@a.crt | --client-ca-file=@b.crt | fault | m0, m2: public key
          --client-ca-file=@a.crt | --client-ca-file=@both.crt | note | rotation
          --client-ca-file=@a.crt | --client-ca-file=@gone | unproven | --client-ca-file
          --client-ca-file=@a.crt --kubelet-client-certificate=@a.pem | --client-ca-file=@a.crt --kubelet-client-certificate=@b.pem | fault | b.pem
          --client-ca-file=@a.crt --kubelet-client-certificate=@b.pem | --client-ca-file=@a.crt --kubelet-client-certificate=@b.pem | equal | ''
          --service-cluster-ip-range=10.96.0.0/12 --tls-cert-file=@a.pem | --service-cluster-ip-range=10.96.0.0/12 --tls-cert-file=@b.pem | fault | not for 10.96.0.1
          TOKENS | --service-account-key-file=@b.key --service-account-signing-key-file=@b.key | fault | service account tokens
          TOKENS | --service-account-key-file=@a.crt --service-account-signing-key-file=@a.key | equal | ''
          TOKENS | --service-account-key-file=@a.crt --service-account-signing-key-file=@gone | unproven | --service-account-signing-key-file
          TOKENS | TOKENS --service-account-key-file=@b.key | note | rotation
          --service-account-issuer=x | --service-account-issuer=y --service-account-issuer=x | fault | m1: uses y
          --service-account-issuer=x | --service-account-issuer=x --service-account-issuer=y | note | rotation
          --service-account-issuer=x | --service-account-issuer=x --api-audiences=y | fault | --api-audiences
          KEYS=@old | KEYS=@other | fault | encryption of secrets
          KEYS=@old | --v=2 | fault | m1: uses identity
          KEYS=@old | KEYS=@turned | fault | aescbc:two
          KEYS=@old | KEYS=@all | fault | encryption of *.,
          KEYS=@old | KEYS=@added | note | rotation
          KEYS=@added | KEYS=@turned | note | rotation
          --authorization-mode=Node,RBAC | --authorization-mode=RBAC | fault | m0, m2: Node,RBAC; m1: RBAC
          --authorization-mode=Node,RBAC | --authorization-mode=RBAC,Node --etcd-prefix=/registry | equal | ''
          --bind-address=10.0.0.1 | --bind-address=10.0.0.2 --password=hush | note | masters: --password.
          """)
  void between_oneMasterDiffers_isAFaultOnlyIfTheyCannotWorkTogether(
      String usual, String odd, String result, String words) {
    MasterValues first = read("m0", usual);
    Differences found =
        Differences.between(List.of(first, read("m1", odd), copy(first, "m2", first.build())));

    assertThat(found.causes())
        .hasSize(result.equals("fault") ? 1 : 0)
        .allMatch(cause -> cause.host().equals("m1"));
    assertThat(found.notes()).hasSize(result.equals("note") ? 1 : 0);
    assertThat(found.unproven()).hasSize(result.equals("unproven") ? 1 : 0);
    assertThat(found.toString()).contains(words);
  }

  @Test
  void between_longListsDifferOnlyWhereTheQuoteIsCut_isAFault() {
    String flag = "--runtime-config=" + "a".repeat(300) + ",m=%s," + "z".repeat(300);

    Differences found =
        Differences.between(
            List.of(read("m0", flag.formatted(true)), read("m1", flag.formatted(false))));

    assertThat(found.causes()).singleElement().asString().contains("--runtime-config differs");
  }

  @Test
  void between_advertisedAddressIsDead_blamesThatMaster() {
    MasterValues well = read("m0", "--v=2");
    MasterValues dead =
        new MasterValues(
            "m1",
            well.build(),
            well.settings(),
            well.files(),
            well.newer(),
            Optional.of("192.0.2.9"));

    assertThat(Differences.between(List.of(well, dead)).causes())
        .singleElement()
        .matches(cause -> cause.host().equals("m1") && cause.evidence().contains("192.0.2.9"));
  }

  @Test
  void between_rollingUpgrade_excusesASettingButNoKey() {
    Differences found =
        Differences.between(
            List.of(
                read("m0", "KEYS=@old --runtime-config=a"),
                copy(read("m1", "--runtime-config=b"), "m1", "newer")));

    assertThat(found.notes()).hasSize(2).anyMatch(note -> note.contains("--runtime-config"));
    assertThat(found.causes()).singleElement().asString().contains("encryption");
  }

  @Test
  void read_filesWithSecrets_getsOnlyTheirPublicParts() {
    assertThat(read("m0", "TOKENS KEYS=@added --tls-cert-file=@a.pem").files().toString())
        .contains("PUBLIC KEY", "CERTIFICATE", "name: two")
        .doesNotContain("PRIVATE", OLD, NEW);
  }

  private static MasterValues copy(MasterValues values, String host, String build) {
    return new MasterValues(
        host, build, values.settings(), values.files(), values.newer(), values.deadAddress());
  }

  private static MasterValues read(String name, String flags) {
    String command =
        "kube-apiserver "
            + flags
                .replace("TOKENS", TOKENS)
                .replace("KEYS", "--encryption-provider-config")
                .replace("@", folder + "/");
    String inventory =
        "#section services\n#section pods\n#section clock %1$s\nbtime %1$s\n#section processes 1\n%2$s%3$s#section end\nlooked\n"
            .formatted(
                Instant.now().getEpochSecond(),
                PrintedInventory.process(1, "", "0::/", "sh"),
                PrintedInventory.process(ProcessHandle.current().pid(), "", "0::/", command));
    FakeHost host = FakeHost.named(name);
    host.on("")
        .does(asked ->
            new CommandResult(
                0,
                HostScripts.nameOf(asked).equals("inventory.sh")
                    ? inventory
                    : RunHere.run(asked).out(),
                "",
                Duration.ZERO));
    return MasterValues.read(name, host, HostSurvey.read(host, Optional.empty())).orElseThrow();
  }
}
