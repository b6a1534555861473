package io.clusterrecovery.drill.outages;

import static io.clusterrecovery.drill.outages.Outages.BAD_DATABASE;
import static io.clusterrecovery.drill.outages.Outages.crash;

import io.clusterrecovery.testkit.LabBuilder;
import java.util.List;

/** The outages of a control plane whose programs are units of systemd. */
public final class SystemdOutages {
  static final Outage.Kind THREE_MASTERS =
      new Outage.Kind(3, lab -> lab.kubernetes(true), true, false);
  public static final Outage.Kind ONE_MASTER =
      new Outage.Kind(1, lab -> lab.kubernetes(true).aws(false), true, false);

  private SystemdOutages() {}

  /** {@return the outages, in the order in which they run} */
  public static List<Outage> all() {
    return List.of(
        Outage.of(
            "systemd-two-damaged",
            THREE_MASTERS,
            "--own-data",
            lab -> crash(lab, BAD_DATABASE, 1, 2)),
        Outage.of("systemd-mistake", THREE_MASTERS, "healthy", lab -> {})
            .mendedBy(Outages::rewind)
            .losingChanges(),
        Outage.of("systemd-lost-objects", ONE_MASTER, "healthy", LostObjects::write)
            .mendedBy(LostObjects::rewindAndExtract)
            .losingChanges());
  }

  /** {@return the lab for latent faults, which has no Kubernetes} */
  public static LatentLab latentLab() {
    return new LatentLab(
        new Outage.Kind(3, lab -> lab.etcd(LabBuilder.ETCD_VERSION).aws(true), false, false),
        "systemd",
        lab -> "",
        List.of());
  }
}
