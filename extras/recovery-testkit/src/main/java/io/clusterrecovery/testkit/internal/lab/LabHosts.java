package io.clusterrecovery.testkit.internal.lab;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.HostSetup;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import io.clusterrecovery.testkit.internal.machine.SharedImages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The hosts of a lab, and how each kind of them is made. */
public final class LabHosts {
  private static final List<String> NO_UNITS = List.of();
  private final LabFrame frame;
  private final LabPlan plan;
  private final MasterParts parts;
  private final SharedImages images;
  private final List<LabHost> made = new ArrayList<>();

  LabHosts(LabFrame frame, LabPlan plan, LabPki pki, KubernetesSeed kubernetes) {
    this.frame = frame;
    this.plan = plan;
    this.images = new SharedImages(frame.directory().resolve("images"));
    this.parts =
        new MasterParts(
            pki,
            kubernetes,
            new PodRuntimeSeed(plan.kubernetesVersion(), plan.etcdVersion()),
            frame.network().gateway(),
            plan.members(frame),
            plan.etcdRunning(),
            plan.scripts());
  }

  public synchronized List<LabHost> all() {
    return List.copyOf(made);
  }

  public LabHost named(String name) {
    return all().stream()
        .filter(host -> host.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the lab has no host " + name));
  }

  /** The host for resolver and balancer; it is not among {@link #all()}. */
  LabHost services() {
    String address = frame.servicesAddress();
    List<String> units = List.of("haproxy.service");
    ServicesSeed.write(BaseSeed.write(frame, ServicesSeed.HOST, address, address, units));
    return frame.host(
        new HostSetup(
            frame.id(),
            ServicesSeed.HOST,
            address,
            List.of(plan.rootfs()),
            List.of("--bind=" + frame.services() + ":/srv/lab"),
            false));
  }

  public LabHost bare(String name, String address) {
    check(name);
    BaseSeed.write(frame, name, address, frame.servicesAddress(), NO_UNITS);
    return add(new HostSetup(frame.id(), name, address, List.of(plan.rootfs()), List.of(), false));
  }

  /** One of the first hosts: its etcd belongs to the cluster of all of them. */
  LabHost founder(LabMember member) {
    check(member.name());
    HostSeed seed = controlPlane(member.name(), member.address());
    plan.platform().founding(seed, parts, member);
    return addControlPlane(member.name(), member.address());
  }

  /**
   * Makes and boots a host that comes later: etcd waits to be told its part, kubelet asks to join
   * by itself; or all of it waits for kubeadm.
   */
  public LabHost create(String name) {
    check(name);
    return create(name, frame.newAddress());
  }

  /** Likewise, at an address that no running host has. */
  public LabHost create(String name, String address) {
    check(name);
    HostSeed seed = controlPlane(name, address);
    if (plan.platform().kubernetes()) {
      seed.enable("kubelet.service");
    }
    LabHost host = addControlPlane(name, address);
    bootNew(host);
    return host;
  }

  void bootNew(LabHost host) {
    if (plan.platform().bootsWithImages()) {
      images.boot(frame.folder(host.name()), host::boot);
    } else {
      host.boot();
    }
  }

  private HostSeed controlPlane(String name, String address) {
    List<String> units = plan.platform().kubernetes() ? List.of("containerd.service") : NO_UNITS;
    HostSeed seed = BaseSeed.write(frame, name, address, frame.servicesAddress(), units);
    plan.platform().write(seed, parts, name, address);
    return seed;
  }

  private LabHost addControlPlane(String name, String address) {
    List<String> binds = plan.platform().pods() ? parts.runtime().binds() : List.of();
    return add(new HostSetup(frame.id(), name, address, layers(), binds, plan.platform().pods()));
  }

  private List<Path> layers() {
    List<Path> layers = new ArrayList<>();
    if (!plan.platform().pods()) {
      plan.etcd().map(LabPaths::etcd).ifPresent(layers::add);
    }
    if (plan.platform().kubernetes()) {
      layers.add(LabPaths.kubernetes(plan.kubernetesVersion()));
    }
    layers.addAll(plan.platform().addOns(plan.kubernetesVersion()));
    layers.add(plan.rootfs());
    return layers;
  }

  private LabHost add(HostSetup setup) {
    LabHost host = frame.host(setup);
    synchronized (this) {
      made.add(host);
    }
    return host;
  }

  private void check(String name) {
    if (!name.matches("[a-z]([a-z0-9-]{0,61}[a-z0-9])?") || name.equals(ServicesSeed.HOST)) {
      throw new IllegalArgumentException("not a name for a host: " + name);
    }
    if (all().stream().anyMatch(host -> host.name().equals(name))) {
      throw new IllegalArgumentException("the lab has a host " + name + " already");
    }
  }
}
