package io.clusterrecovery.drill;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A lab of the drill's usual platform, as one of many clusters. */
public final class LabCluster implements LostCluster {
  static final DrillPlatform PLATFORM = DrillPlatforms.all().get(0).parts();
  static final String PORT = "lab-port";
  private static final int OBJECTS = 300;

  /** SD_MESSAGE_UNIT_STARTED in systemd's sd-messages.h. */
  private static final String STARTED = "39f53479d3a045ac8e11786248231fbf";

  private final Path folder;
  private @Nullable Lab lab;
  private @Nullable DrillLab drill;
  private @Nullable SiteServer server;
  private Set<String> oldClusters = Set.of();

  /**
   * Describes a cluster; nothing runs yet.
   *
   * @param folder where its snapshot goes, and how other processes reach it
   */
  public LabCluster(Path folder) {
    this.folder = folder;
  }

  @Override
  public void found() {
    var builder = Lab.builder().hosts("master-0", "master-1", "master-2").aws(true);
    PLATFORM.setUp(builder);
    Lab started = builder.start();
    lab = started;
    DrillLab prepared =
        DrillLab.prepare(
            started,
            OBJECTS,
            DrillOptions.Source.SNAPSHOT,
            () -> PLATFORM.backUp(started, folder),
            line -> {});
    drill = prepared;
    SiteServer answering = SiteServer.start(new LabSite(prepared, PLATFORM, host -> {}));
    server = answering;
    try {
      Files.writeString(folder.resolve(PORT), String.valueOf(answering.port()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void loseTwo() {
    founded().lose(line -> {});
    oldClusters = etcdLog().clusters();
  }

  @Override
  public List<Check> checks() {
    return new RecoveredChecks(founded(), PLATFORM, new LabTools(founded().lab())).all();
  }

  @Override
  public List<String> changes() {
    List<String> changes = new ArrayList<>();
    EtcdLog log = etcdLog();
    log.clusters().stream()
        .filter(id -> !oldClusters.contains(id))
        .forEach(id -> changes.add("etcd: restored"));
    log.joined().forEach(url -> changes.add("etcd: added " + url));
    founded().lab().hosts().stream()
        .filter(host -> DrillLab.NEW.contains(host.name())) // a recovery that stopped made none
        .flatMap(host -> Collections.nCopies(starts(host), host.name() + ": etcd started").stream())
        .forEach(changes::add);
    founded().lab().awsChanges().forEach(call -> changes.add("AWS: " + call));
    return changes;
  }

  @Override
  public List<String> tasksLeft() {
    return List.of(LeftTasks.wiping(DrillLab.LOST));
  }

  private EtcdLog etcdLog() {
    return new EtcdLog(journal(founded().survivor(), "-u", "etcd", "-o", "cat"));
  }

  /** systemd logs each start of a unit with the id of that message, see systemd.journal-fields. */
  private static int starts(LabHost host) {
    return journal(host, "-o", "cat", "MESSAGE_ID=" + STARTED, "UNIT=etcd.service").size();
  }

  private static List<String> journal(LabHost host, String... which) {
    String[] command =
        Stream.concat(Stream.of("journalctl", "-q", "--no-pager"), Stream.of(which))
            .toArray(String[]::new);
    return host.run(command).orThrow().lines().toList();
  }

  private DrillLab founded() {
    if (drill == null) {
      throw new IllegalStateException("the cluster was not founded");
    }
    return drill;
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
    if (lab != null) {
      lab.close();
    }
  }
}
