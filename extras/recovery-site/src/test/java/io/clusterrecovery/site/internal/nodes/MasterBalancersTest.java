package io.clusterrecovery.site.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.ssh.LocalHost;
import io.clusterrecovery.testkit.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Static pods, in a folder for each master. The outage kubeadm-keepalived has real units. */
class MasterBalancersTest {
  private static final String KUBE_VIP =
      "    image: kube-vip/kube-vip:v1\n    - name: vip_interface\n    - name: address\n      value: %s\n";

  @TempDir Path folder;

  @Test
  void findGap_podThatOnlyOneMasterHas_namesItsManifest() throws IOException {
    write("a", "kubernetes/manifests/vip.yaml", KUBE_VIP.formatted("192.0.2.100"));

    MasterBalancers seen = read("a", "b");

    assertThat(seen.findGap("a")).isEmpty();
    assertThat(seen.findGap("b").orElseThrow().found())
        .isEqualTo("b does not run kube-vip for the cluster's endpoint, as a does.");
    assertThat(seen.findGap("b").orElseThrow().cure())
        .contains("manifests/vip.yaml the new host's own interface", "super-admin.conf")
        .doesNotContain("systemctl", "Install");
    assertThat(seen.dependsOn("a")).isTrue();
  }

  @Test
  void dependsOn_twoOfThreeRunIt_isNeither() throws IOException {
    for (String name : List.of("a", "b")) {
      write(name, "kubernetes/manifests/haproxy.yaml", "  - image: haproxy:2.8\n");
      write(
          name, "haproxy/haproxy.cfg", "frontend api\n  bind *:8443\n  server a 192.0.2.1:6443\n");
    }

    MasterBalancers seen = read("a", "b", "c");

    assertThat(seen.findGap("c").orElseThrow().cure())
        .containsPattern("list today's masters in \\S+/haproxy.cfg,");
    assertThat(Stream.of("a", "b", "c")).noneMatch(seen::dependsOn);
  }

  @Test
  void findOnlyBackend_listHasOneOfTodaysMasters_isThatOne() throws IOException {
    write("a", "kubernetes/manifests/haproxy.yaml", "  - image: haproxy:2.8\n");
    write(
        "a",
        "haproxy/haproxy.cfg",
        "frontend api\n  bind *:8443\n  server a 192.0.2.1:6443 check\n  server old 192.0.2.9:6443\n");
    Master listed = new Master("a", "192.0.2.1");

    MasterBalancers seen = read("a", "b");

    assertThat(seen.findOnlyBackend(List.of(listed, new Master("b", "192.0.2.2"))))
        .contains(listed);
    assertThat(seen.findOnlyBackend(List.of(listed, new Master("b", "192.0.2.9")))).isEmpty();
  }

  @Test
  void findGap_programsThatServeSomethingElse_isEmpty() throws IOException {
    write("a", "kubernetes/manifests/vip.yaml", KUBE_VIP.formatted("192.0.2.10"));
    write("a", "kubernetes/manifests/haproxy.yaml", "  - image: haproxy:2.8\n");
    write("a", "haproxy/haproxy.cfg", "frontend shop\n  bind *:443\n  # bind *:8443\n");

    assertThat(read("a", "b").findGap("b")).isEmpty();
  }

  @Test
  void findGap_masterThatCannotBeAsked_isEmpty() throws IOException {
    write("a", "kubernetes/manifests/vip.yaml", KUBE_VIP.formatted("192.0.2.100"));

    assertThat(read("a", "silent").findGap("silent")).isEmpty();
  }

  private MasterBalancers read(String... names) throws IOException {
    for (String name : names) {
      write(name, "kubernetes/admin.conf", "    server: https://192.0.2.100:8443\n");
    }
    return MasterBalancers.read(
        Stream.of(names).map(name -> new Master(name, "192.0.2.1")).toList(),
        master -> host(master.name()));
  }

  /** Runs the real script, with this machine's shell, on the master's folder. */
  private RemoteHost host(String name) {
    FakeHost host = FakeHost.named(name).unreachable(name.equals("silent"));
    host.on("balancer=")
        .does(command -> {
          String script = command.arguments().get(2).replace("/etc/", folder.resolve(name) + "/");
          try (RemoteHost here = LocalHost.create()) {
            return here.run(HostScripts.sh("systemctl() { :; }\n" + script));
          }
        });
    return host;
  }

  private void write(String master, String path, String text) throws IOException {
    Path file = folder.resolve(master).resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
