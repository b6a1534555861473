package io.clusterrecovery.testkit.internal.platform.openshift4;

import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Sets a master up as a new machine of OpenShift 4 is: a kubelet that asks to join, and nothing of
 * the control plane yet. Beside it lie the stand-ins for programs and for operators.
 */
final class OpenShift4Seed {
  static final String OPERATORS = "/usr/local/lib/openshift-operators/";

  private static final String FOLDER = "openshift4/";
  private static final String EXECUTABLE = "rwxr-xr-x";
  private static final List<String> PROGRAMS = List.of("crictl", "oc", "podman", "tar");
  private static final List<String> IMAGE_PROGRAMS =
      List.of(
          "cluster-etcd-operator",
          "cluster-kube-apiserver-operator",
          "discover-etcd-initial-cluster",
          "etcd",
          "hyperkube",
          "uuidgen",
          "watch-termination");
  private static final List<String> OPERATOR_FILES =
      List.of(
          "apiserver.py",
          "assets.py",
          "certificates.py",
          "conditions.py",
          "founding.py",
          "installer.py",
          "kube.py",
          "leader.py",
          "members.py",
          "node.py",
          "operands.py",
          "operators.py",
          "publish.py",
          "rollout.py",
          "run.py");
  private static final List<String> MANIFESTS =
      List.of(
          "kube-apiserver-pod.yaml", "kube-controller-manager-pod.yaml", "kube-scheduler-pod.yaml");
  private static final List<String> SHARED_ASSETS =
      List.of("cluster-backup.sh", "etcd-common-tools");

  /** As Red Hat's CoreOS has it, with the fields that say which release it belongs to. */
  private static final String OS_RELEASE =
      """
      NAME="Red Hat Enterprise Linux CoreOS"
      ID="rhcos"
      ID_LIKE="rhel fedora"
      VARIANT_ID=coreos
      PRETTY_NAME="Red Hat Enterprise Linux CoreOS (stand-in of a lab)"
      OPENSHIFT_VERSION="%s"
      """;

  /**
   * Without its API server a controller ends, and is started again ever later: after 5 minutes at
   * most. On a single master that is the rule, so here it is 10 seconds.
   */
  private static final String QUICK_RESTARTS =
      """
      [Service]
      ExecStartPre=/bin/sh -c 'grep -q crashLoop /var/lib/kubelet/config.yaml || \
        printf "featureGates: {KubeletCrashLoopBackOffMax: true}\\ncrashLoopBackOff:\\n  maxContainerRestartPeriod: 10s\\n" >> /var/lib/kubelet/config.yaml'
      """;

  private final MasterParts parts;
  private final OpenShift4Release release;
  private final boolean operators;

  /**
   * Takes what is the same for all masters of a lab.
   *
   * @param operators whether the operators of static pods run
   */
  OpenShift4Seed(MasterParts parts, OpenShift4Release release, boolean operators) {
    this.parts = parts;
    this.release = release;
    this.operators = operators;
  }

  void write(HostSeed seed, String name, String address) {
    parts.runtime().write(seed, FOLDER + "make-image");
    parts.kubernetes().writeForPods(seed, name, address);
    seed.file("/etc/os-release", OS_RELEASE.formatted(release.version()))
        .secret("/var/lib/kubelet/config.json", "{\"auths\": {\"quay.lab.test\": {}}}\n")
        .file("/etc/kubernetes/manifests/.keep", "")
        .file("/etc/systemd/system/kubelet.service.d/restarts.conf", QUICK_RESTARTS);
    programs(seed);
    if (operators) {
      network(seed, name, address);
    }
    operators(seed, parts.kubernetes().values(name, address));
    parts.scripts().ifPresent(own -> overlay(seed, own));
  }

  /** Both address families, and the host's part of OVN-Kubernetes. */
  private void network(HostSeed seed, String name, String address) {
    String second = OpenShift4Platform.secondAddress(address);
    seed.template(
            "/etc/systemd/system/kubelet.service",
            "host/kubelet.service",
            parts.kubernetes().values(name, address + "," + second))
        .file(
            "/etc/systemd/system/kubelet.service.d/address.conf",
            "[Service]\nExecStartPre=/bin/ip address replace %s/128 dev lo\n".formatted(second));
    for (String database : List.of("ovnnb_db.db", "ovnsb_db.db")) {
      seed.file("/var/lib/ovn-ic/etc/" + database, "of " + name + "\n");
    }
    for (String unit : List.of("ovs-vswitchd.service", "ovsdb-server.service")) {
      seed.file(
              "/etc/systemd/system/" + unit,
              "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n")
          .enable(unit);
    }
  }

  private static void programs(HostSeed seed) {
    PROGRAMS.forEach(each -> seed.file("/usr/local/bin/" + each, text("bin/" + each), EXECUTABLE));
    IMAGE_PROGRAMS.forEach(each ->
        seed.file("/usr/local/lib/openshift4-image/" + each, text("image/" + each), EXECUTABLE));
  }

  private void operators(HostSeed seed, Map<String, String> known) {
    Map<String, String> values = new HashMap<>(known);
    values.put("VERSION", release.version() + ".0");
    values.put("OPERATORS", String.valueOf(operators));
    OPERATOR_FILES.forEach(each -> seed.file(OPERATORS + each, text("operator/" + each)));
    seed.template(OPERATORS + "settings.json", FOLDER + "operator/settings.json", values);
    MANIFESTS.forEach(each -> asset(seed, each, "manifests/"));
    SHARED_ASSETS.forEach(each -> asset(seed, each, "assets/"));
    release.own().forEach(each -> asset(seed, each, "assets/" + release.assets() + "/"));
    seed.file(
            "/etc/systemd/system/openshift-operators.service",
            text("operator/openshift-operators.service"))
        .enable("openshift-operators.service");
  }

  private static void asset(HostSeed seed, String name, String from) {
    seed.file(OPERATORS + "assets/" + name, text(from + name));
  }

  /** Puts a release's own files in place of those that have the same names. */
  private static void overlay(HostSeed seed, Path own) {
    try (Stream<Path> files = Files.list(own)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        seed.file(OPERATORS + "assets/" + file.getFileName(), Files.readString(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String text(String resource) {
    return HostSeed.resource(FOLDER + resource);
  }
}
