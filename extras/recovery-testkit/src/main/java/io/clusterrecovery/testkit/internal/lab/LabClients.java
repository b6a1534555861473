package io.clusterrecovery.testkit.internal.lab;

import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.testkit.EtcdAccess;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** The client files for work with a lab from outside its hosts. */
public final class LabClients {
  private final Path folder;
  private final LabPki pki;
  private final KeyAndCertificate admin;

  private LabClients(Path folder, LabPki pki, KeyAndCertificate admin) {
    this.folder = folder;
    this.pki = pki;
    this.admin = admin;
  }

  static LabClients write(LabPlan plan, LabFrame frame, LabPki pki, KubernetesSeed kubernetes) {
    LabClients clients = new LabClients(frame.directory(), pki, kubernetes.admin());
    plan.etcd().map(LabPaths::etcd).ifPresent(etcd -> clients.link(etcd, "etcdctl", "etcdutl"));
    if (plan.platform().kubernetes()) {
      clients.wrapKubectl(LabPaths.kubernetes(plan.kubernetesVersion()));
    }
    return clients;
  }

  public EtcdAccess etcd() {
    return pki.etcdAccess();
  }

  public Path bin() {
    return folder.resolve("bin");
  }

  public synchronized Path kubeconfig(String address) {
    Path file = folder.resolve("kubeconfig-" + address);
    if (!Files.exists(file)) {
      String server = "https://" + address + ":6443";
      LabPki.secretFile(
          file, Kubeconfig.withCertificate(server, pki.kubernetes().certificate(), admin));
    }
    return file;
  }

  /**
   * kubectl caches a server's API versions in its home, by an address that an earlier lab may have
   * had.
   */
  private void wrapKubectl(Path part) {
    String script =
        "#!/bin/sh\nHOME=%s exec %s \"$@\"\n"
            .formatted(
                Quoting.quoted(folder.toString()),
                Quoting.quoted(part.resolve("usr/local/bin/kubectl").toString()));
    try {
      Files.setPosixFilePermissions(
          Files.writeString(bin().resolve("kubectl"), script),
          PosixFilePermissions.fromString("rwxr-xr-x"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void link(Path part, String... tools) {
    try {
      for (String tool : List.of(tools)) {
        Path from = part.resolve("usr/local/bin").resolve(tool);
        if (Files.exists(from)) {
          Files.createSymbolicLink(bin().resolve(tool), from);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
