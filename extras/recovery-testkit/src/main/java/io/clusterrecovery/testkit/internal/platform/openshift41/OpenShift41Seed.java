package io.clusterrecovery.testkit.internal.platform.openshift41;

import io.clusterrecovery.testkit.internal.lab.CertificateAuthority;
import io.clusterrecovery.testkit.internal.lab.EtcdSeed;
import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.KeyAndCertificate;
import io.clusterrecovery.testkit.internal.lab.LabMember;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sets a master up as OpenShift 4.1 or 4.2 has it: etcd, API server, controller manager and
 * scheduler as static pods, certificates and recovery scripts where they are there.
 */
final class OpenShift41Seed {
  private static final String FOLDER = "openshift41/";
  private static final String KUBERNETES = "/etc/kubernetes/";
  private static final String ETCD = KUBERNETES + "static-pod-resources/etcd-member/";
  private static final String API_SERVER = "static-pod-resources/kube-apiserver-pod-1/";
  private static final String IMAGE = "/usr/local/lib/openshift41-image/";
  private static final String EXECUTABLE = "rwxr-xr-x";

  /**
   * As in the machine-config-operator's 01-master-kubelet. That also sets the role's label, which
   * kubelets may no longer do.
   */
  private static final String MASTER_TAINT =
      "--register-with-taints=node-role.kubernetes.io/master=:NoSchedule";

  private static final List<String> MANIFESTS =
      List.of(
          "kube-apiserver-pod.yaml", "kube-controller-manager-pod.yaml", "kube-scheduler-pod.yaml");

  private static final List<String> IMAGE_PROGRAMS =
      List.of(
          "etcd",
          "hypershift",
          "kube-client-agent",
          "kube-etcd-signer-server",
          "setup-etcd-environment");
  private static final List<String> PROGRAMS =
      List.of(
          "crictl",
          "curl",
          "etcd-member-recover.sh",
          "etcd-snapshot-restore.sh",
          "oc",
          "openshift-recovery-tools",
          "podman",
          "tokenize-signer.sh");
  private static final List<String> TEMPLATES =
      List.of("etcd-generate-certs.yaml.template", "kube-etcd-cert-signer.yaml.template");

  private final MasterParts parts;

  private final OpenShift41Platform release;
  private final ResourceVariant files;

  OpenShift41Seed(MasterParts parts, OpenShift41Platform release) {
    this.parts = parts;
    this.release = release;
    this.files =
        new ResourceVariant(
            Set.of(
                release.number(),
                parts.kubernetes().isOld() ? "old-kubernetes" : "new-kubernetes"));
  }

  /** Writes all but the certificates of a member of etcd; a new master has none of its own. */
  void write(HostSeed seed, String name, String address) {
    parts.runtime().write(seed, FOLDER + "make-image");
    parts.kubernetes().writeForPods(seed, name, address, MASTER_TAINT);
    seed.file(KUBERNETES + "manifests/etcd-member.yaml", files.read("manifests/etcd-member.yaml"))
        .file("/etc/etcd/etcd.conf", files.read("etcd.conf"))
        .secret("/var/lib/kubelet/config.json", "{\"auths\": {\"quay.lab.test\": {}}}\n");
    boolean later =
        release == OpenShift41Platform.RELEASE_4_2
            && parts.members().stream().noneMatch(first -> first.name().equals(name));
    writeControlPlane(
        seed,
        later ? "/usr/local/lib/lab-installer/" : KUBERNETES,
        parts.kubernetes().values(name, address));
    if (later) {
      Stream.of("installer.path", "installer.service")
          .forEach(unit -> seed.file("/etc/systemd/system/" + unit, files.read(unit)));
      seed.enable("installer.path");
    }
    authorities(seed);
    programs(seed);
    parts.scripts().ifPresent(own -> overlay(seed, own));
  }

  /** Writes the files that operators install on a node. */
  private void writeControlPlane(HostSeed seed, String folder, Map<String, String> values) {
    MANIFESTS.forEach(
        each -> seed.file(folder + "manifests/" + each, files.read("manifests/" + each, values)));
    KeyAndCertificate client = parts.pki().etcd().issue("etcd-client", List.of(), List.of());
    String revision = folder + API_SERVER;
    seed.file(
            revision + "configmaps/config/config.yaml",
            files.read("kube-apiserver-config.json", values))
        .file(
            revision + "configmaps/etcd-serving-ca/ca-bundle.crt", parts.pki().etcd().certificate())
        .file(revision + "secrets/etcd-client/tls.crt", client.certificate())
        .secret(revision + "secrets/etcd-client/tls.key", client.key());
  }

  private void authorities(HostSeed seed) {
    seed.file(ETCD + "ca.crt", parts.pki().etcd().certificate())
        .file(ETCD + "metric-ca.crt", parts.pki().etcdMetric().certificate())
        .file(ETCD + "root-ca.crt", parts.pki().kubernetes().certificate());
  }

  private void programs(HostSeed seed) {
    IMAGE_PROGRAMS.forEach(
        each -> seed.file(IMAGE + each, files.read("image/" + each), EXECUTABLE));
    PROGRAMS.forEach(
        each -> seed.file("/usr/local/bin/" + each, files.read("bin/" + each), EXECUTABLE));
    TEMPLATES.forEach(each ->
        seed.file(
            "/usr/local/share/openshift-recovery/template/" + each,
            files.read("template/" + each)));
  }

  /** Adds what makes the host one of the first members. */
  void founding(HostSeed seed, LabMember member) {
    String own = EtcdSeed.memberName(member.slot());
    CertificateAuthority etcd = parts.pki().etcd();
    String wildcard = "*." + EtcdSeed.ZONE;
    member(
        seed, etcd, "server", own, List.of("localhost", wildcard, "127.0.0.1", member.address()));
    member(seed, etcd, "peer", own, List.of(own, EtcdSeed.ZONE, member.address()));
    member(
        seed, parts.pki().etcdMetric(), "metric", own, List.of("localhost", own, member.address()));
  }

  private static void member(
      HostSeed seed, CertificateAuthority ca, String role, String own, List<String> names) {
    String subject = "system:etcd-" + role + ":" + own;
    KeyAndCertificate pair = ca.issue(subject, List.of("system:etcd-" + role + "s"), names);
    seed.file(ETCD + subject + ".crt", pair.certificate())
        .secret(ETCD + subject + ".key", pair.key());
  }

  private static void overlay(HostSeed seed, Path own) {
    copy(seed, own.resolve("bin"), "/usr/local/bin/", EXECUTABLE);
    copy(seed, own.resolve("share"), "/usr/local/share/", "rw-r--r--");
    copy(seed, own.resolve("manifests"), KUBERNETES + "manifests/", "rw-r--r--");
  }

  private static void copy(HostSeed seed, Path from, String to, String mode) {
    if (!Files.isDirectory(from)) {
      return;
    }
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        seed.file(to + from.relativize(file), Files.readString(file), mode);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
