package io.clusterrecovery.testkit;

import io.clusterrecovery.testkit.internal.lab.LabPlan;
import io.clusterrecovery.testkit.internal.lab.LabPlatform;
import io.clusterrecovery.testkit.internal.lab.LabStart;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import io.clusterrecovery.testkit.internal.platform.EtcdPlatform;
import io.clusterrecovery.testkit.internal.platform.InstalledPlatform;
import io.clusterrecovery.testkit.internal.platform.SystemdPlatform;
import io.clusterrecovery.testkit.internal.platform.kubeadm.KubeadmPlatform;
import io.clusterrecovery.testkit.internal.platform.openshift4.OpenShift4Platform;
import io.clusterrecovery.testkit.internal.platform.openshift41.OpenShift41Platform;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Says what a lab shall consist of, and starts it.
 *
 * <p>By default there are no hosts, no etcd and no Kubernetes, nothing is kept, and nobody listens.
 * Not safe for use by several threads.
 */
public final class LabBuilder {
  /** The etcd version that goes with the lab's Kubernetes: {@value}. */
  public static final String ETCD_VERSION = LabPaths.ETCD_VERSION;

  /** The etcd version nearest to OpenShift 4.1's 3.3: {@value}. */
  public static final String ETCD_OF_OPENSHIFT41 = OpenShift41Platform.ETCD_VERSION;

  private List<String> hosts = List.of();
  private Optional<HostSystem> hostSystem = Optional.empty();
  private Optional<String> etcd = Optional.empty();
  private List<EtcdInstallation> installations = List.of();
  private boolean etcdRunning = true;
  private LabPlatform platform = new EtcdPlatform();
  private Optional<Path> scripts = Optional.empty();
  private Optional<Boolean> aws = Optional.empty();
  private Optional<Boolean> servingRequests = Optional.empty();
  private boolean awsAtRealPace;
  private boolean keep;
  private Consumer<String> listener = line -> {};

  LabBuilder() {}

  /**
   * Names the hosts it starts with; with etcd, they found a cluster, the first as {@code etcd-0}.
   *
   * @param names host names: lower-case letters, digits and hyphens
   * @return this builder
   */
  public LabBuilder hosts(String... names) {
    hosts = List.of(names);
    return this;
  }

  /**
   * Sets the operating system of all hosts.
   *
   * @param system by default the one that the variable {@code LAB_HOST_SYSTEM} names ({@code
   *     debian-12} or {@code debian-13}), else Debian 12
   * @return this builder
   */
  public LabBuilder hostSystem(HostSystem system) {
    hostSystem = Optional.of(system);
    return this;
  }

  /**
   * Puts etcd on every host, as a systemd unit; with {@link #kubeadm}, as a static pod.
   *
   * @param version a version {@code bin/lab-install} has made, such as {@value #ETCD_VERSION}
   * @return this builder
   */
  public LabBuilder etcd(String version) {
    etcd = Optional.of(version);
    return this;
  }

  /**
   * Sets etcd up as installers do, and no Kubernetes.
   *
   * @param first how, for each of the {@link #hosts} in their order; the last one also counts for
   *     all that come after it
   * @return this builder
   */
  public LabBuilder etcdInstalledBy(EtcdInstallation... first) {
    installations = List.of(first);
    return this;
  }

  /**
   * Says whether the first hosts' etcd is running when the lab is up, and after each boot.
   *
   * @param wanted true by default
   * @return this builder
   */
  public LabBuilder etcdRunning(boolean wanted) {
    etcdRunning = wanted;
    return this;
  }

  /**
   * Puts a Kubernetes control plane and kubelet on every host, with etcd {@value #ETCD_VERSION}
   * unless another version is set, and brings the simulated AWS up beside them.
   *
   * @param wanted false by default
   * @return this builder
   */
  public LabBuilder kubernetes(boolean wanted) {
    platform = wanted ? new SystemdPlatform() : new EtcdPlatform();
    return this;
  }

  /**
   * Makes the first host a control plane by {@code kubeadm init}, and the others join it by {@code
   * kubeadm join --control-plane}, with etcd {@value #ETCD_VERSION} unless another version is set.
   * All is as kubeadm leaves it by default: the cluster approves kubelets' client certificates by
   * itself, and kubelets sign their serving certificates themselves. etcd, API server, controller
   * manager and scheduler are static pods; no host has etcd's tools in its path. The simulated AWS
   * comes up beside them unless it is not wanted.
   *
   * @param wanted false by default; takes the place of {@link #kubernetes}
   * @return this builder
   */
  public LabBuilder kubeadm(boolean wanted) {
    platform = wanted ? new KubeadmPlatform() : new EtcdPlatform();
    return this;
  }

  /**
   * Makes the hosts masters as OpenShift 4.1 has them, with etcd {@value #ETCD_OF_OPENSHIFT41}, the
   * nearest to its own that can be had, unless another version is set: etcd finds its cluster by
   * SRV records, and runs with API server, controller manager and scheduler as static pods; {@code
   * crictl}, {@code oc} and the recovery scripts are stand-ins. Kubernetes is the lab's own. The
   * simulated AWS comes up beside them unless it is not wanted.
   *
   * @param wanted false by default; takes the place of {@link #kubernetes}
   * @return this builder
   */
  public LabBuilder openShift41(boolean wanted) {
    platform = wanted ? OpenShift41Platform.RELEASE_4_1 : new EtcdPlatform();
    return this;
  }

  /**
   * Does as {@link #openShift41}, with the scripts of OpenShift 4.2 and etcd 3.3.10. Kubernetes is
   * 1.15 if the machine has cgroup v1 and {@code LAB_KUBERNETES} is not set. A host that {@link
   * Lab#create} makes gets its API server only when it is a node.
   *
   * @param wanted false by default; takes the place of {@link #kubernetes}
   * @return this builder
   */
  public LabBuilder openShift42(boolean wanted) {
    platform = wanted ? OpenShift41Platform.RELEASE_4_2 : new EtcdPlatform();
    return this;
  }

  /**
   * Makes the hosts masters as OpenShift 4.12 and later have them, with the nearest to the
   * release's own etcd that can be had, unless another version is set. etcd, API server, controller
   * manager and scheduler are static pods; their operators, {@code crictl}, {@code podman}, {@code
   * oc} and the recovery scripts are stand-ins. Kubernetes is the lab's own. A host that {@link
   * Lab#create} makes asks to join, and the operators put the control plane on it once its
   * certificate is approved.
   *
   * <p>The cluster is untidy, as real ones are. It has OVN-Kubernetes, a dead worker and a degraded
   * operator {@code ingress}. Each master has a {@linkplain OpenShift4Layout#secondAddress second
   * address}, and a Machine under an active ControlPlaneMachineSet. The Machine API makes hosts
   * {@code master-N} until the lab is closed. The simulated AWS comes up beside them unless it is
   * not wanted.
   *
   * @param layout which releases' masters they are like
   * @return this builder
   */
  public LabBuilder openShift4(OpenShift4Layout layout) {
    platform = new OpenShift4Platform(layout, true);
    return this;
  }

  /**
   * Does as {@link #openShift4}, but nobody looks after the static pods: no operator runs.
   *
   * @param layout which releases' masters they are like
   * @return this builder
   */
  public LabBuilder openShift4WithoutOperators(OpenShift4Layout layout) {
    platform = new OpenShift4Platform(layout, false);
    return this;
  }

  /**
   * Puts a real release's recovery scripts in the place of the stand-ins.
   *
   * @param folder with {@link #openShift41}, its {@code bin} is put over {@code /usr/local/bin} of
   *     each host, its {@code share} over {@code /usr/local/share}, and its {@code manifests} over
   *     the static pods. With {@link #openShift4}, it has the files of the release's {@code
   *     bindata/etcd} in etcd's operator, as they are there: each takes the place of the stand-in
   *     of its name, scripts and manifests alike
   * @return this builder
   */
  public LabBuilder scripts(Path folder) {
    scripts = Optional.of(folder);
    return this;
  }

  /**
   * Says whether the lab has a simulated AWS: the zone its resolver serves, and the target groups
   * its balancer follows.
   *
   * @param wanted by default it has one if it has Kubernetes
   * @return this builder
   */
  public LabBuilder aws(boolean wanted) {
    aws = Optional.of(wanted);
    return this;
  }

  /**
   * Makes the simulated AWS about as slow as the real one: a DNS change is in sync after 45 s, and
   * a new target gets its first health check after 180 s.
   *
   * @param wanted false by default, and both take seconds
   * @return this builder
   */
  public LabBuilder awsAtRealPace(boolean wanted) {
    awsAtRealPace = wanted;
    return this;
  }

  /**
   * Says whether kubelets ask the cluster for their serving certificates ({@code
   * serverTLSBootstrap}), which somebody has to approve.
   *
   * @param wanted true by default, as on OpenShift; with {@link #kubeadm}, false by default
   * @return this builder
   */
  public LabBuilder servingRequests(boolean wanted) {
    servingRequests = Optional.of(wanted);
    return this;
  }

  /**
   * Keeps the lab when it is closed and when the JVM ends; {@link Lab#stop(String)} takes it down.
   *
   * @param wanted false by default
   * @return this builder
   */
  public LabBuilder keep(boolean wanted) {
    keep = wanted;
    return this;
  }

  /**
   * Hears what happens while the lab comes up, a line each.
   *
   * @param heard called by several threads
   * @return this builder
   */
  public LabBuilder listener(Consumer<String> heard) {
    listener = Objects.requireNonNull(heard, "heard");
    return this;
  }

  /** The host it begins with, if it is one. */
  Optional<String> onlyHost() {
    return hosts.size() == 1 ? Optional.of(hosts.get(0)) : Optional.empty();
  }

  /**
   * Brings the lab up: every host takes SSH connections, etcd has a leader, every node is Ready.
   *
   * @return the running lab
   * @throws IllegalStateException if this JVM has no network namespace of its own, is not root, or
   *     a part is not installed; nothing was made then
   * @throws LabException if something did not come up in time; all that was made is removed, unless
   *     the lab was to be kept
   */
  public Lab start() {
    if (!installations.isEmpty()) {
      platform = installed();
    }
    boolean kubernetes = platform.kubernetes();
    LabPlan plan =
        new LabPlan(
            hosts,
            hostSystem.orElseGet(HostSystem::ofEnvironment).rootfs(),
            kubernetes ? Optional.of(etcd.orElse(platform.etcdVersion())) : etcd,
            etcdRunning,
            platform,
            scripts,
            aws.orElse(kubernetes),
            awsAtRealPace,
            servingRequests.orElse(platform.servingRequests()),
            keep,
            listener);
    return new Lab(LabStart.start(plan, LabHost::new));
  }

  private LabPlatform installed() {
    Map<String, EtcdInstallation> named = new HashMap<>();
    for (int i = 0; i < Math.min(hosts.size(), installations.size()); i++) {
      named.put(hosts.get(i), installations.get(i));
    }
    return new InstalledPlatform(named, installations.getLast());
  }
}
