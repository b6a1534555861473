package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.KubeadmJoin;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The diagnosis and at most two printed commands make a whole master of each state that real
 * kubeadm leaves.
 */
// Takes about 240 s: kubeadm makes two masters, and joins one of them four more times.
@Tag("long")
@Tag("heavy")
class HalfMadeMasterIT {
  /** From Kubernetes' {@code cmd/kubeadm/app/cmd/join.go}; kubeadm's help hides two of them. */
  private static final List<String> JOIN =
      List.of(
          "preflight",
          "control-plane-prepare/download-certs",
          "control-plane-prepare/certs",
          "control-plane-prepare/kubeconfig",
          "control-plane-prepare/control-plane",
          "check-etcd",
          "kubelet-start",
          "etcd-join",
          "kubelet-wait-bootstrap",
          "control-plane-join/etcd",
          "control-plane-join/mark-control-plane",
          "wait-control-plane");

  private static final List<String> RESET =
      List.of("preflight", "remove-etcd-member", "cleanup-node");

  @TempDir Path reports;
  private final Set<String> states = new HashSet<>();

  @BeforeAll
  static void findTheCommand() {
    System.setProperty("launch.root", Checkout.file("").toString());
  }

  @Test
  void diagnose_joinStoppedBeforeAndAfterEtcd_leadsToAWholeMaster() throws IOException {
    try (HalfMadeLab lab = new HalfMadeLab(2, reports)) {
      List.of("check-etcd", "etcd-join").forEach(phase -> stopJoin(lab, phase, false));
    }
    assertThat(states).hasSize(2);
  }

  /** Quorum without a listed member needs two other masters. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void diagnose_eachStateOfJoinAndReset_leadsToAWholeMaster(boolean listed) throws IOException {
    try (HalfMadeLab lab = new HalfMadeLab(listed ? 3 : 2, reports)) {
      for (String phase : RESET) {
        List<String> skipped = new ArrayList<>(after(phase, RESET));
        if (listed) {
          skipped.add("remove-etcd-member");
        } else if (skipped.contains("remove-etcd-member")) {
          lab.removeMember();
        }
        lab.host().script(HalfMadeLab.RESET + String.join(",", skipped)).orThrow();
        mendIfNew(lab, "reset after " + phase);
      }
      JOIN.forEach(phase -> stopJoin(lab, phase, listed));
      if (listed) {
        lab.joinWithout(List.of("check-etcd"));
        mendIfNew(lab, "join without check-etcd");
      }
    }
    assertThat(states).hasSizeGreaterThan(RESET.size());
  }

  @Test
  void replace_masterAtTheEndpoint_joinsThroughAnother_orMovesTheEndpoint() throws IOException {
    try (HalfMadeLab masters = new HalfMadeLab(3, reports)) {
      OutageLab lab = masters.lab;
      masters.wipe("master-0");
      lab.recover("replace site.yaml master-0");
      masters.requireWhole("master-0");

      lab.lab().host("master-0").powerOff();
      lab.recover(
          "replace site.yaml master-0 --new master-3=" + lab.lab().create("master-3").address());
      lab.await("a healthy cluster", () -> lab.recover("diagnose master-3"));
      assertThat(lab.kubectl("master-3", "get", "configmaps", "-A", "-o=yaml"))
          .doesNotContain(lab.lab().host("master-0").address() + ":");
    }
  }

  @Test
  void diagnose_initInPlaceOfJoin_leadsToAWholeMasterAfterAChoice() throws IOException {
    try (HalfMadeLab masters = new HalfMadeLab(2, reports)) {
      masters.removeMember();
      masters.wipe("master-1");
      String settings =
          "apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: %s}\n---\n%s\n---\n%s"
              .formatted(
                  masters.host().address(),
                  masters
                      .lab
                      .kubectl(
                          "master-0",
                          "get",
                          "-n=kube-system",
                          "configmap/kubeadm-config",
                          "-o=jsonpath={.data.*}")
                      .replaceFirst("controlPlaneEndpoint.*", ""),
                  masters.lab.kubectl(
                      "master-0",
                      "get",
                      "-n=kube-system",
                      "configmap/kubelet-config",
                      "-o=jsonpath={.data.*}"));
      masters.host().write("/run/init.yaml", settings.getBytes(StandardCharsets.UTF_8), "0600");
      masters
          .host()
          .run(
              Duration.ofMinutes(10),
              "kubeadm",
              "init",
              "--config=/run/init.yaml",
              "--ignore-preflight-errors=" + Kubeadm.ignoredChecks(masters.lab.lab().directory()))
          .orThrow();
      String ssh = " --ssh-config " + masters.lab.lab().sshConfig();

      assertThat(masters.lab.type("recover replace site.yaml master-1" + ssh).screen())
          .contains("TWO_CLUSTERS");
      String screen = masters.lab.type("recover diagnose site.yaml" + ssh).screen();
      List<String> chosen =
          OutageDrill.firstCommands(
              screen.substring(screen.indexOf("To keep the cluster on master-0")));
      assertThat(chosen).hasSize(1);
      OutageLab.require(masters.lab.type(chosen.get(0)));
      masters.requireWhole("master-1");
    }
  }

  @Test
  void replace_hostInUse_isRefusedUntilTheAdviceIsFollowed() throws IOException {
    try (HalfMadeLab masters = new HalfMadeLab(2, reports)) {
      OutageLab lab = masters.lab;
      masters.joinAsWorker("worker-7");
      masters.requireRefused("runs as the Node worker-7");
      lab.kubectl("master-0", "drain", "worker-7", "--ignore-daemonsets");
      lab.kubectl("master-0", "delete", "node", "worker-7");
      resetAndReplace(masters);

      masters.becomeCopy();
      masters.requireRefused("its etcd is a member of another cluster");
      assertThat(planGrowthAlone(masters).refusals().toString()).contains("master-1 is in use");
      masters.stopEtcd();
      masters.requireRefused("its stopped etcd is a member of another cluster");
      masters.host().script("mv /var/lib/etcd /var/lib/etcd-of-the-copy").orThrow();
      resetAndReplace(masters);

      lab.recover("replace site.yaml master-1 --new master-1=" + masters.host().address());
      masters.requireWhole("master-1");
    }
  }

  private static void resetAndReplace(HalfMadeLab masters) {
    masters.host().run(Duration.ofMinutes(5), "kubeadm", "reset", "--force").orThrow();
    masters.host().script(HalfMadeLab.OWN_FILE).orThrow();
    masters.lab.recover("replace site.yaml master-1");
    masters.requireWhole("master-1");
  }

  private static Plan planGrowthAlone(HalfMadeLab masters) {
    try (ClusterDescription cluster =
        ClusterDescription.reader()
            .sshConfig(masters.lab.lab().sshConfig())
            .read(masters.lab.folder().resolve("site.yaml"))) {
      return MemberExpander.on(cluster.etcd("master-0"))
          .add(
              "master-1",
              URI.create("https://%s:2380".formatted(masters.host().address())),
              cluster.connect("master-1"))
          .starter(KubeadmJoin.invitedBy(cluster.connect("master-0"), member -> ""))
          .keepClusterOf("master-0")
          .build()
          .plan();
    }
  }

  private void stopJoin(HalfMadeLab lab, String phase, boolean listed) {
    if (!listed) {
      lab.removeMember();
    }
    lab.joinWithout(after(phase, JOIN));
    mendIfNew(lab, "join after " + phase);
  }

  private void mendIfNew(HalfMadeLab lab, String name) {
    if (states.add(lab.state())) {
      System.out.printf("== state %s: %s%n", states.size(), name);
      lab.followAdvice();
      lab.requireWhole(lab.host().name());
    }
  }

  private static List<String> after(String phase, List<String> all) {
    return all.subList(all.indexOf(phase) + 1, all.size());
  }
}
