package io.clusterrecovery.testkit.internal.machine;

import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Where the lab's parts and the state of running labs lie on this machine. */
public final class LabPaths {
  /** The version of etcd that goes with the lab's Kubernetes. */
  public static final String ETCD_VERSION = "3.7.4";

  private static final String RESOURCES = "/io/clusterrecovery/testkit/";

  private LabPaths() {}

  public static Path cache() {
    return base(System.getenv("XDG_CACHE_HOME"), ".cache");
  }

  public static Path state() {
    return base(System.getenv("XDG_STATE_HOME"), ".local/state");
  }

  public static Path rootfs(String recipe) {
    return part("rootfs-" + Sha256.hex(resource("rootfs/" + recipe), 12));
  }

  public static Path kubernetes(String version) {
    return part("kubernetes-" + version);
  }

  public static Path kubeProxy(String version) {
    return part("kube-proxy-" + version);
  }

  /** {@return CoreDNS, if it is installed} Only conda-forge has it. */
  public static Optional<Path> coreDns() {
    return Optional.of(cache().resolve("coredns-1.8.4")).filter(Files::isDirectory);
  }

  public static Path moto() {
    return part("venv-moto-5.2.7");
  }

  /** {@return an archive of Debian's packages for keepalived and ufw, with all that they need} */
  public static Path keepalived() {
    return part("keepalived-2.2").resolve("packages.tar");
  }

  public static Path bind() {
    return part("bind-9.18");
  }

  public static Path etcd(String version) {
    return part("etcd-" + version);
  }

  private static Path part(String name) {
    Path part = cache().resolve(name);
    if (!Files.isDirectory(part)) {
      throw new IllegalStateException(part + " is not there; run bin/lab-install to make it");
    }
    return part;
  }

  private static Path base(@Nullable String configured, String underHome) {
    Path base =
        configured == null || configured.isEmpty()
            ? Path.of(home(), underHome)
            : Path.of(configured);
    return real(base.resolve("cluster-recovery"));
  }

  private static String home() {
    return Optional.ofNullable(System.getenv("HOME"))
        .orElseGet(() -> System.getProperty("user.home"));
  }

  /** The kernel's mount table has no symbolic links in it, so our paths must not have any. */
  private static Path real(Path folder) {
    try {
      return Files.createDirectories(folder).toRealPath();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return a file of the test kit's jar} */
  static byte[] resource(String name) {
    try (InputStream in = LabPaths.class.getResourceAsStream(RESOURCES + name)) {
      if (in == null) {
        throw new IllegalStateException(name + " is missing from the test kit's jar");
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
