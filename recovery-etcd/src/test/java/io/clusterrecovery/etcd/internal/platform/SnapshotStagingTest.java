package io.clusterrecovery.etcd.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore must not go on to stop etcd unless the right snapshot is restored beside it. */
class SnapshotStagingTest {
  private final FakeHost host = FakeHost.named("m0");
  private final Snapshot snapshot;

  SnapshotStagingTest(@TempDir Path folder) throws Exception {
    snapshot =
        Snapshot.inspect(
            Files.write(
                folder.resolve("s.db"),
                BoltBytes.withTrailer(new EtcdBytes().put(1, "/a", "x").done())));
    host.on("");
  }

  @Test
  void actions_fileHasChangedSinceThePlan_restoreNothing() throws IOException {
    Files.writeString(snapshot.file(), "another snapshot");

    assertThatThrownBy(this::stage).hasMessageContaining("DIGEST_MISMATCH");

    assertThat(host.commands()).isEmpty();
  }

  @Test
  void actions_restoreToolFails_endTheStep() {
    host.on("snapshot restore").fails(1, "no space left");

    assertThatThrownBy(this::stage).hasMessageContaining("no space left");
  }

  @Test
  void probe_uploadedProgramCannotRestore_endsTheStep() {
    assertThatThrownBy(
            () -> UploadedTool.probe(host, "/var/r/etcdutl", "etcdctl", RunContext.standalone()))
        .hasMessageContaining("cannot restore snapshots");
  }

  private void stage() {
    var order =
        new RestoreMethod.Order(
            host, snapshot, "m0", FakeEtcd.peer("m0"), "token", 0, mock(RestoreMethod.Gate.class));
    CheckedHost survivor =
        new CheckedHost(
            host,
            mock(EtcdRuntime.class),
            new HostFacts(new HostAnswers("tool=etcdutl")),
            RestorePaths.of("/var/etcd", "/var/r", true));
    new SnapshotStaging(order, survivor, RestorePrograms.find(survivor, Optional.empty(), false))
        .actions()
        .act()
        .accept(RunContext.standalone());
  }
}
