package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Event;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.Report;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.OpenShift4Platform;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A whole recovery on masters as OpenShift 4 has them; operators of the lab do their part. */
@Tag("long")
@Tag("heavy")
class RecoverOpenShift4IT {
  @TempDir Path dir;

  @ParameterizedTest
  @EnumSource
  void run_twoOfThreeMastersAreLost_operatorsLetTwoNewOnesVote(OpenShift4Layout layout) {
    try (Lab lab =
        Lab.builder()
            .hosts("master-0", "master-1", "master-2")
            .openShift4(layout)
            .aws(false)
            .start()) {
      LabHost survivor = lab.host("master-0");
      Master[] lost = {master(lab.host("master-1")), master(lab.host("master-2"))};
      lab.host("master-1").powerOff();
      lab.host("master-2").powerOff();
      LabTools tools = new LabTools(lab);
      try (RecoverySite site =
          RecoverySite.on(OpenShift4Platform.scripts())
              .survivor(master(survivor))
              .lost(lost)
              .masters(provisioner(lab, layout), "master-3", "master-4")
              .hosts(host -> tools.ssh(lab.host(host.name())))
              .etcd(tools.etcd(survivor))
              .kubernetes(LabApi.client(lab.kubeconfig(survivor)))
              .restoring(QuorumRestorerBuilder::fromOwnData)
              .build()) {
        Report report =
            site.runbook("lost masters")
                .journal(dir.resolve("journal"))
                .listener(RecoverOpenShift4IT::print)
                .build()
                .run();
        assertThat(report.orThrow().toString()).isNotEmpty();
      }
      assertThat(tools.etcdctl(List.of(survivor)).run("member", "list").lines())
          .hasSize(3)
          .allMatch(line -> line.endsWith("false"))
          .anyMatch(line -> line.contains("started, master-4"));
      assertThat(tools.kubectl(survivor).run("get", "etcd", "cluster", "-o", "yaml"))
          .doesNotContain("useUnsupportedUnsafeNonHANonProductionUnstableEtcd");
    }
  }

  private static void print(Event event) {
    System.out.println(event);
  }

  private static Master master(LabHost host) {
    return new Master(host.name(), host.address());
  }

  private static Provisioner provisioner(Lab lab, OpenShift4Layout layout) {
    return new Provisioner() {
      @Override
      public Optional<Master> find(String name) {
        return lab.hosts().stream()
            .filter(host -> host.name().equals(name))
            .findFirst()
            .map(host -> master(host).alsoAt(layout.secondAddress(host.address())));
      }

      @Override
      public Master make(String name) {
        lab.create(name);
        return find(name).orElseThrow();
      }
    };
  }
}
