package io.clusterrecovery.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.clusterrecovery.testkit.internal.machine.Exec;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where {@code bin/lab-install} takes Kubernetes from. A copy of the script runs with a cache that
 * has all other parts, with stand-ins for micromamba and Go, and with a release on loopback.
 */
class LabInstallIT {
  private static final String TOOLS = "extras/recovery-testkit/tools";
  private static final String RECIPE =
      "extras/recovery-testkit/src/main/resources/io/clusterrecovery/testkit/rootfs/recipe.sh";
  private static final String PROGRAMS =
      "kube-apiserver kube-controller-manager kube-scheduler kubeadm kubectl kubelet kube-proxy coredns";
  private static final String PACKAGES =
      """
      all=$*
      while [ "$1" != --prefix ]; do shift; done
      mkdir -p "$2/bin"
      for program in %s; do echo "$all" > "$2/bin/$program"; done
      """
          .formatted(PROGRAMS);

  @TempDir private Path folder;
  private Path cache;
  private HttpServer server;
  private final AtomicInteger downloads = new AtomicInteger();

  @BeforeEach
  void copyTheScriptAndServeARelease() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          downloads.incrementAndGet();
          exchange.sendResponseHeaders(200, 0);
          Files.copy(folder.resolve("release.tar.gz"), exchange.getResponseBody());
          exchange.close();
        });
    server.start();
    cache = folder.resolve("cluster-recovery");
    String script =
        """
        cd "$1"
        cp -r --parents bin/lab-install %1$s "$(dirname %2$s)" "$2"
        cd "$2"
        mkdir stubs release cluster-recovery
        for program in %3$s; do echo released > "release/$program"; done
        tar -czf release.tar.gz release
        echo "kubernetes-1.37.3 $(uname -m) http://127.0.0.1:$3/ $(sha512sum < release.tar.gz)" \
          > %1$s/releases.txt
        rootfs=rootfs-$(sha256sum %2$s | cut -c1-12)
        cd cluster-recovery
        mkdir "$rootfs" etcd-3.7.4 bind-9.18 venv-moto-5.2.7
        touch venv-moto-5.2.7/.complete
        """
            .formatted(TOOLS, RECIPE, PROGRAMS);
    Exec.ok(
        "sh",
        "-ec",
        script,
        "sh",
        Checkout.file("").toString(),
        folder.toString(),
        String.valueOf(server.getAddress().getPort()));
    stub("id", "echo 0");
    stub("go", "[ $1 != build ] && echo go1.26.0");
    for (String program :
        "systemd-nspawn mmdebstrap ip ssh ssh-keygen nsenter mount apt-get".split(" ", -1)) {
      stub(program, "exit 1");
    }
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void install_withConda_takesThePinnedPackagesThoughANewerOneIsThere() throws IOException {
    Files.createDirectory(cache.resolve("kubernetes-1.37.3"));
    stub("micromamba", PACKAGES);

    Ran ran = install("", "--kubernetes", "1.32");

    assertThat(ran.exit()).as(ran.out()).isZero();
    assertThat(kubelet("1.34.3"))
        .content()
        .contains("--override-channels --channel conda-forge", "kubernetes-node==1.34.3");
    assertThat(kubelet("1.32.3")).content().contains("kubernetes-node==1.32.3");
  }

  @Test
  void install_forADrill_addsKubeadmsAddOnsOnlyIfAskedFor() throws IOException {
    stub("micromamba", PACKAGES);
    stub("unshare", "true");

    assertThat(install("", "--drill").orThrow()).doesNotContain("kube-proxy", "coredns");
    assertThat(install("", "--drill", "--kubeadm").orThrow()).doesNotContain("kubernetes-");

    assertThat(cache.resolve("kube-proxy-1.34.3/usr/local/bin/kube-proxy"))
        .content()
        .contains("kubernetes-node==1.34.3");
    assertThat(cache.resolve("coredns-1.8.4/usr/local/bin/coredns")).exists();
  }

  @Test
  void install_packageCannotBeHad_takesTheReleaseAndAsksNoSecondTime() throws IOException {
    stub("micromamba", "exit 1");

    Ran ran = install("", "--download");

    assertThat(ran.exit()).as(ran.out()).isZero();
    assertThat(kubelet("1.37.3")).hasContent("released");
    assertThat(cache.resolve("kube-proxy-1.37.3/usr/local/bin/kube-proxy")).hasContent("released");
    assertThat(downloads).hasValue(1);
    assertThat(install("").out()).isEmpty();
  }

  @Test
  void install_newestIsNamed_saysHowToAvoidItsBuild() throws IOException {
    stub("micromamba", PACKAGES);

    Ran ran = install("1.37.3");

    assertThat(ran.exit()).as("the stand-in for Go builds nothing").isEqualTo(3);
    assertThat(ran.out()).containsSubsequence("built from source", "add --download", "failed");
    assertThat(kubelet("1.34.3")).doesNotExist();
  }

  @Test
  void install_secondHostSystem_isMadeBesideTheFirstAndOnlyIfAskedFor() throws IOException {
    stub("micromamba", PACKAGES);
    stub("mmdebstrap", "while [ $# -gt 2 ]; do shift; done; echo $1 > $2/release");

    assertThat(install("").out()).doesNotContain("rootfs");
    Ran ran = install("", "--host-system", "debian-13");

    assertThat(ran.exit()).as(ran.out()).isZero();
    assertThat(
            Exec.run(
                    Duration.ofMinutes(1),
                    new byte[0],
                    List.of("sh", "-c", "cat \"$0\"/rootfs-*/release", cache.toString()))
                .out()
                .strip())
        .isEqualTo("trixie");
    assertThat(install("", "--host-system", "debian-9").exit()).isEqualTo(2);
  }

  private Path kubelet(String version) {
    return cache.resolve("kubernetes-" + version + "/usr/local/bin/kubelet");
  }

  private Ran install(String named, String... options) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "-u",
                "KUBEBUILDER_ASSETS",
                "no_proxy=*",
                "LAB_HOST_SYSTEM=",
                "LAB_KUBERNETES=" + named,
                "XDG_CACHE_HOME=" + folder,
                "PATH=" + folder.resolve("stubs") + ":" + System.getenv("PATH"),
                folder.resolve("bin/lab-install").toString()));
    command.addAll(List.of(options));
    return Exec.run(Duration.ofMinutes(1), new byte[0], command);
  }

  private void stub(String program, String does) throws IOException {
    Path script =
        Files.writeString(folder.resolve("stubs/" + program), "#!/bin/sh\n" + does + "\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
