package io.clusterrecovery.drill;

import io.clusterrecovery.Master;
import io.clusterrecovery.drill.outages.OpenShift4Outages;
import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.site.OpenShift4Platform;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import io.kubernetes.client.openapi.ApiClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The control plane, operators and recovery scripts as OpenShift 4.18 and later have them. */
class OpenShift4Drill implements DrillPlatform {
  private static final String BACKUP = "/home/core/backup";

  /** {@return how the masters are set up} */
  OpenShift4Layout layout() {
    return OpenShift4Layout.FROM_4_18;
  }

  @Override
  public void setUp(LabBuilder lab) {
    lab.openShift4(layout());
  }

  @Override
  public Set<DrillOptions.Source> sources() {
    return Set.of(DrillOptions.Source.SNAPSHOT, DrillOptions.Source.OWN_DATA);
  }

  /** Runs the release's own script, which saves two files. */
  @Override
  public Path backUp(Lab lab, Path folder) {
    LabHost survivor = lab.host(DrillLab.SURVIVOR);
    survivor.run("/usr/local/bin/cluster-backup.sh", BACKUP).orThrow();
    List<String> names = survivor.run("ls", BACKUP).orThrow().lines().toList();
    try (SshHost host = new LabTools(lab).ssh(survivor)) {
      names.forEach(name -> host.download(BACKUP + "/" + name, folder.resolve(name), sent -> {}));
    }
    return names.stream()
        .filter(name -> name.startsWith("snapshot_"))
        .findFirst()
        .map(folder::resolve)
        .orElseThrow(() -> new IllegalStateException("no snapshot in the backup: " + names));
  }

  /** The folder is {@code bindata/etcd} of etcd's operator. */
  @Override
  public Optional<String> amongScripts() {
    return Optional.of("cluster-restore.sh");
  }

  @Override
  public SitePlatform onSite(DrillSite lab) {
    return OpenShift4Platform.scripts();
  }

  /** The service account whose token new machines are made with. */
  @Override
  public ApiClient bootstrapping(ApiClient administrator) {
    return OpenShiftBootstrapper.impersonate(administrator);
  }

  @Override
  public Master described(Master host) {
    return host.alsoAt(layout().secondAddress(host.address()));
  }

  /** Members reach each other by addresses. */
  @Override
  public boolean namesMembers() {
    return false;
  }

  @Override
  public List<Check> checks(DrillLab drill, LabTools tools) {
    return new OpenShift4Checks(drill, tools).all();
  }

  @Override
  public List<Outage> outages() {
    return OpenShift4Outages.all(layout());
  }

  /** Where the release's scripts and operators write. */
  @Override
  public List<String> writtenPaths() {
    return List.of(
        "/home/core/assets*",
        "/home/core/backup*",
        "/var/lib/ovn-ic*",
        "/var/lib/etcd-backup*",
        "/var/lib/openshift-operators*",
        "/etc/kubernetes/static-pod-resources*");
  }

  /** The lab has a degraded operator, a dead worker, and a Machine for each lost master. */
  @Override
  public List<String> tasks(DrillOptions.Source source) {
    List<String> left =
        new ArrayList<>(List.of(LeftTasks.DEGRADED_OPERATOR, LeftTasks.OLD_MACHINES));
    if (source == DrillOptions.Source.SNAPSHOT || layout() != OpenShift4Layout.FROM_4_18) {
      left.add(LeftTasks.DEAD_WORKER);
    }
    return left;
  }

  /** From 4.18 on, the scripts always bump, by little more than the Raft index. */
  @Override
  public boolean hasBumped(long revision) {
    return layout() == OpenShift4Layout.FROM_4_18 || DrillPlatform.super.hasBumped(revision);
  }
}
