package io.clusterrecovery.backup.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.backup.TestSite;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.NameLookup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyHostRulesTest {
  private static final Master FIRST = new Master("m3", "10.0.0.13");
  private static final String READY =
      "kubeadm=v1.34.1 kubelet=v1.34.1 program=kubectl program=ctr unit=kubelet unit=containerd active=containerd address=10.0.0.13 free=9000000";

  /** The old masters had .10 and .11, and the second new one has .11 again. */
  @ParameterizedTest
  @CsvSource({
    "10.0.0.13, '', '', will find the cluster at", "api, 10.0.0.13, '', will find the cluster at",
        "10.0.0.10, '', zone, will NOT find",
    "api, 10.0.0.10, zone, if its record is in", "api, 10.0.0.10, groups, only when you let",
        "api, '', zone, does not resolve",
    "api, 10.0.0.2, groups, if it leads to", "10.0.0.2, '', kube-vip, static pod kube-vip",
        "10.0.0.2, '', zone, does not manage",
    "10.0.0.11, '', '', Name m4 as the first"
  })
  void endpoint_table(String host, String resolved, String site, String said) {
    Plan.Builder plan = Plan.of("set up", "m3");

    new EndpointRules(
            host,
            resolved.isEmpty() ? List.of() : List.of(resolved),
            List.of("10.0.0.10", "10.0.0.11"),
            List.of(FIRST, new Master("m4", "10.0.0.11")),
            site.equals("zone"),
            site.equals("groups"),
            Optional.of(site).filter("kube-vip"::equals))
        .tell(plan);

    assertThat(
            Stream.concat(
                plan.build().warnings().stream(),
                plan.build().refusals().stream().map(Refusal::next)))
        .singleElement()
        .asString()
        .contains(said);
  }

  @ParameterizedTest
  @CsvSource({
    "free, free, ''",
    "free=, data=/var/lib/etcd/member free=, MEMBER_ALREADY_THERE",
    "free=, file=/etc/kubernetes/kubelet.conf free=, MEMBER_ALREADY_THERE",
    "free=, file=/etc/kubernetes/kubelet.conf file=/var/lib/cluster-recovery/from-backup/set-up-begun free=, ''",
    "free=, file=/etc/kubernetes/manifests/etcd.yaml file=/var/lib/cluster-recovery/from-backup/set-up-begun free=, MEMBER_ALREADY_THERE",
    "kubeadm=v1.34.1, kubeadm=, TOOL_MISSING",
    "kubeadm=v1.34, kubeadm=v1.33, BACKUP_UNFIT",
    "kubeadm=v1.34, kubeadm=v1.35, ''",
    "kubelet=v1.34, kubelet=v1.35, BACKUP_UNFIT",
    "program=ctr, x, TOOL_MISSING",
    "program=ctr, program=etcdutl, ''",
    "active=containerd, program=etcdutl, TOOL_MISSING",
    "address=10.0.0.13, address=10.0.0.14, NAME_RESOLUTION",
    "address=10.0.0.13, x, ''",
    "free=9000000, free=100000, DISK_FULL"
  })
  void kubeadmHost_table(String from, String to, String code) {
    EmptyHostFacts look = look(READY.replace(from, to));

    assertThat(
            Stream.concat(
                    new KubeadmHostRules(FIRST, look, "v1.34.3", false).refusals().stream(),
                    look.refusals(FIRST, TestSite.CONTENTS.manifest()).stream())
                .map(why -> why.code().name())
                .collect(Collectors.joining()))
        .isEqualTo(code);
  }

  @Test
  void systemdHost_listsWhatTheInstallerMustProvide() {
    Manifest.Host old =
        new Manifest.Host(
            "m0",
            "10.0.0.10",
            "etcd1",
            "",
            List.of(),
            false,
            "/var/lib/etcd",
            "etcd:etcd",
            List.of(
                new Manifest.Unit(
                    "etcd", "/lib/systemd/system/etcd.service", "/usr/bin/etcd", "etcd", true)),
            List.of(),
            Manifest.Layout.UNKNOWN);
    SystemdHostRules rules =
        new SystemdHostRules(old, List.of(), List.of(), "etcd", "3.5.16", false);
    String provided =
        "program=/usr/bin/etcd unit=etcd user=etcd group=etcd program=etcdctl /usr/bin/etcd=";

    assertThat(rules.refusals(FIRST, look("")))
        .extracting(Refusal::found)
        .containsExactly(
            "m3 lacks the programs /usr/bin/etcd, etcdutl; the unit etcd; the user etcd; the group etcd.");
    assertThat(rules.refusals(FIRST, look(provided + "3.5.21"))).isEmpty();
    assertThat(rules.refusals(FIRST, look(provided + "3.6.1")))
        .extracting(Refusal::code)
        .containsExactly(Code.BACKUP_UNFIT);
    assertThat(rules.refusals(FIRST, look(provided + " active=etcd")))
        .extracting(Refusal::code)
        .containsExactly(Code.MEMBER_ALREADY_THERE);
  }

  private static EmptyHostFacts look(String answers) {
    return EmptyHostFacts.of(answers.replace(' ', '\n'));
  }

  @ParameterizedTest
  @CsvSource({"df, 137, 137", "ip, 137, 137", "ip, 127, 0"})
  void look_aProgramFails_failsUnlessAnOptionalOneIsMissing(
      String program, int status, int expected, @TempDir Path data) throws Exception {
    String script =
        "%s() { return %s; }\n".formatted(program, status)
            + NameLookup.FUNCTIONS
            + HostScripts.load(EmptyHost.class, "look.sh");

    Process look =
        new ProcessBuilder("sh", "-c", script, "sh", data.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();

    assertThat(look.onExit().get(30, TimeUnit.SECONDS).exitValue()).isEqualTo(expected);
  }
}
