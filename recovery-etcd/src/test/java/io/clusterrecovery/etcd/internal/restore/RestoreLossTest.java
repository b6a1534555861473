package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.KubernetesBytes;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.internal.shared.plan.Replanning;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plans' statements about the survivor's own data, by a real file of it. */
class RestoreLossTest {
  private static final String MEMBER =
      """
      {"id":1,"peerURLs":["https://10.0.0.10:2380"],"name":"%s","clientURLs":["http://127.0.0.1:1"]}\
      """;
  private static final Plan REFUSING =
      Plan.of("own data", "m0").refuse(Code.ETCD_CONFIG_UNSUPPORTED, "No.", "Don't.").build();

  @TempDir Path folder;
  private final RecordingHost host = QuorumRestorerTest.survivor("m0");
  private final Instant savedAt = Instant.now().minus(Duration.ofHours(3));
  private Path snapshot = Path.of("unset");

  @BeforeEach
  void save() throws Exception {

    snapshot = Files.write(folder.resolve("s.db"), BoltBytes.withTrailer(saved("one").done()));
  }

  @Test
  void plan_survivorIsNewer_tellsTheLossAndItsAdviceKeepsThatData() throws Exception {
    survivorHas(saved("one").put(3, "/registry/deployments/shop/cart", object(2)));
    RestoreMethod method = new KeepingOwnData(Plan.of("own data", "m0").build());

    Plan plan = settings(method).fromSnapshot(snapshot).build().plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.warnings())
        .contains(
            "The survivor's own data is newer than the snapshot by 2 hours. To keep it, call fromOwnData() instead of fromSnapshot(…).");
    assertThat(lost(plan))
        .containsExactly(
            "2 hours of changes", "deployments: 1 created", "created deployments shop/cart");
    assertThat(settings(method).fromSnapshot(snapshot).build().plan()).isEqualTo(plan);
    Plan followed = settings(method).fromOwnData().build().plan();
    assertThat(followed.refusals()).isEmpty();
    assertThat(followed.warnings()).noneMatch(warning -> warning.contains("newer"));
    assertThat(lost(followed)).isEmpty();
  }

  @Test
  void plan_ownDataCannotBeRestored_doesNotRecommendIt() throws Exception {
    survivorHas(saved("one").put(3, "/registry/deployments/shop/cart", object(2)));

    Plan refusing = settings(new KeepingOwnData(REFUSING)).fromSnapshot(snapshot).build().plan();

    assertThat(refusing.warnings()).noneMatch(warning -> warning.contains("own data"));
    assertThat(refusing.refusals()).isEmpty();
    assertThat(lost(refusing)).contains("2 hours of changes", "deployments: 1 created");
  }

  @Test
  void plan_adviceWasDeclined_repeatsItWithoutASecondTrial() throws Exception {
    survivorHas(saved("one").put(3, "/registry/deployments/shop/cart", object(2)));
    RestoreMethod keeping = new KeepingOwnData(Plan.of("own data", "m0").build());
    Plan accepted = settings(keeping).fromSnapshot(snapshot).build().plan();

    Plan again =
        Replanning.run(
            List.of(accepted),
            () -> settings(new KeepingOwnData(REFUSING)).fromSnapshot(snapshot).build().plan());

    assertThat(again.warnings())
        .isEqualTo(accepted.warnings())
        .anyMatch(warning -> warning.contains("newer"));
  }

  @Test
  void plan_survivorHasWhatTheSnapshotHas_losesNothing() throws Exception {
    survivorHas(saved("one"));

    assertThat(lost(settings(SystemdEtcd.unit("etcd")).fromSnapshot(snapshot).build().plan()))
        .containsExactly("nothing: the survivor's own data is not newer");
  }

  @Test
  void plan_survivorRestoredFromOtherDataBefore_countsNothingAndSaysWhy() throws Exception {
    survivorHas(saved("another").put(3, "/registry/deployments/shop/cart", object(2)));

    Plan plan = settings(SystemdEtcd.unit("etcd")).fromSnapshot(snapshot).build().plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(lost(plan)).containsExactly("2 hours of changes");
    assertThat(plan.notes()).anyMatch(note -> note.contains("do not match"));
  }

  @Test
  void plan_ownDataUnreadable_isANote() {
    Plan plan = settings(SystemdEtcd.unit("etcd")).fromSnapshot(snapshot).build().plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(lost(plan)).isEmpty();
    assertThat(plan.notes()).anyMatch(note -> note.contains("would be lost: unknown"));
  }

  private QuorumRestorerBuilder settings(RestoreMethod method) {
    return QuorumRestorer.on(host)
        .etcd(QuorumRestorerTest.silent())
        .acceptMemberListOfSnapshot()
        .member("m0", URI.create("https://10.0.0.10:2380"))
        .lost("m1", "m2")
        .method(method);
  }

  private void survivorHas(EtcdBytes database) throws Exception {
    Path file = Files.write(folder.resolve("db"), database.done());
    host.has("/var/lib/etcd/member/snap/db", file);
  }

  private EtcdBytes saved(String name) {
    return new EtcdBytes()
        .members(
            Map.of(
                "a", MEMBER.formatted("m0"),
                "b", MEMBER.formatted("m1"),
                "c", MEMBER.formatted("m2")))
        .put(1, "/registry/namespaces/kube-system", KubernetesBytes.namespace("uid-1", savedAt))
        .put(2, "/registry/configmaps/a/" + name, object(0));
  }

  private byte[] object(int hours) {
    return KubernetesBytes.protobuf("v1", "Thing", "u", savedAt.plus(Duration.ofHours(hours)));
  }

  private static List<String> lost(Plan plan) {
    return plan.facts().stream()
        .filter(fact -> fact.name().equals("would be lost"))
        .map(Fact::value)
        .toList();
  }

  /** etcd under systemd, with a way to keep own data that refuses what the given plan refuses. */
  private record KeepingOwnData(Plan ownData) implements RestoreMethod {
    private static final SystemdEtcd ETCD = SystemdEtcd.unit("etcd");

    @Override
    public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
      return ETCD.prepare(order, run, plan);
    }

    @Override
    public Restoration prepareOwnData(OwnDataOrder order, RunContext run, Plan.Builder plan) {
      plan.addAll(ownData);
      return mock(Restoration.class);
    }

    @Override
    public boolean restoresOwnData() {
      return true;
    }

    @Override
    public Consumer<RunContext> prepareRestart(
        RemoteHost on, boolean revisionsRaised, RunContext run, Plan.Builder plan) {
      return ETCD.prepareRestart(on, revisionsRaised, run, plan);
    }

    @Override
    public Optional<String> dataDirectory(RemoteHost on) {
      return ETCD.dataDirectory(on);
    }
  }
}
