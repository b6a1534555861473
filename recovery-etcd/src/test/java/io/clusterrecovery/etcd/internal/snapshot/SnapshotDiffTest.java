package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.KindChanges;
import io.clusterrecovery.etcd.KubernetesBytes;
import io.clusterrecovery.etcd.ObjectChange;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotDiff;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotDiffTest {
  @TempDir Path folder;

  @Test
  void diff_ofOneAndTheSame_isEmpty() throws Exception {
    Snapshot one = snapshot("one", someKeys());

    assertThat(Snapshot.diff(one, one).isEmpty()).isTrue();
    assertThat(Snapshot.diff(one, one).objects()).isEmpty();
  }

  @Test
  void diff_createdChangedAndDeleted_areNamedByKind() throws Exception {
    Snapshot before = snapshot("before", someKeys());
    Snapshot after =
        snapshot(
            "after",
            someKeys()
                .put(10, "/registry/configmaps/a/new", "1")
                .put(11, "/registry/configmaps/a/one", "other")
                .put(12, "/registry/configmaps/a/two", "passing")
                .put(13, "/registry/configmaps/a/two", "2")
                .delete(14, "/registry/secrets/a/key")
                .put(15, "/registry/pods/a/short", "1")
                .delete(16, "/registry/pods/a/short"));

    SnapshotDiff diff = Snapshot.diff(before, after);

    assertThat(diff.objects())
        .containsExactly(
            new ObjectChange("configmaps", "a/new", ObjectChange.What.CREATED),
            new ObjectChange("configmaps", "a/one", ObjectChange.What.CHANGED),
            new ObjectChange("secrets", "a/key", ObjectChange.What.DELETED));
    assertThat(diff.kinds())
        .containsExactly(
            new KindChanges("configmaps", 1, 1, 0), new KindChanges("secrets", 0, 0, 1));
    assertThat(diff.unnamed()).isZero();
    assertThat(diff.toString()).contains("created configmaps a/new", "secrets: 1 deleted");
  }

  @Test
  void diff_compactedSince_seesTheSame() throws Exception {
    Snapshot before = snapshot("before", someKeys().put(4, "/registry/pods/a/p", "1"));
    EtcdBytes compacted = new EtcdBytes();
    Snapshot after =
        snapshot(
            "after",
            compacted
                .put(2, "/registry/configmaps/a/two", "2")
                .put(3, "/registry/secrets/a/key", "s")
                .put(9, "/registry/configmaps/a/one", "1"));

    assertThat(Snapshot.diff(before, after).objects())
        .containsExactly(new ObjectChange("pods", "a/p", ObjectChange.What.DELETED));
  }

  @Test
  void diff_moreThanAreNamed_areCounted() throws Exception {
    EtcdBytes many = new EtcdBytes();
    for (int i = 1; i <= SnapshotDiff.MOST_NAMED + 5; i++) {
      many.put(i, "/registry/pods/a/" + i, "1");
    }
    SnapshotDiff diff = Snapshot.diff(snapshot("none", new EtcdBytes()), snapshot("many", many));

    assertThat(diff.objects()).hasSize(SnapshotDiff.MOST_NAMED);
    assertThat(diff.unnamed()).isEqualTo(5);
    assertThat(diff.kinds())
        .containsExactly(new KindChanges("pods", SnapshotDiff.MOST_NAMED + 5, 0, 0));
  }

  @Test
  void forEachEntry_keysWithAHistory_givesEachLivingKeyOnce() throws Exception {
    Snapshot older = snapshot("older", someKeys());
    Snapshot newer =
        snapshot(
            "newer",
            someKeys()
                .put(4, "/registry/configmaps/a/one", "other")
                .put(5, "/registry/configmaps/a/one", "1")
                .put(6, "/registry/configmaps/a/two", "new")
                .delete(7, "/registry/secrets/a/key"));
    List<String> seen = new ArrayList<>();

    newer.forEachEntry(
        older,
        entry ->
            seen.add(
                entry.name() + " " + new String(entry.value(), UTF_8) + " " + entry.isUnchanged()));

    assertThat(seen).containsExactlyInAnyOrder("a/one 1 true", "a/two new false");
  }

  @Test
  void forEachEntry_moreKeysThanOneTableHolds_givesEachOnce() throws Exception {
    int count = 3000;
    EtcdBytes many = new EtcdBytes();
    for (int i = 1; i <= count; i++) {
      many.put(i, "k" + i, "" + i);
    }
    IntStream.Builder seen = IntStream.builder();

    new SnapshotEntries(snapshot("many", many), 1024)
        .visit(
            Optional.empty(),
            entry -> seen.add(Integer.parseInt(new String(entry.value(), UTF_8))));

    assertThat(seen.build().sorted().toArray())
        .isEqualTo(IntStream.rangeClosed(1, count).toArray());
  }

  @Test
  void diff_prefixOfItsOwn_isLeftOut() throws Exception {
    byte[] namespace = KubernetesBytes.namespace("uid", Instant.EPOCH.plusSeconds(9));
    EtcdBytes own = new EtcdBytes().put(1, "/my/own/namespaces/kube-system", namespace);
    Snapshot before = snapshot("before", own);
    Snapshot after = snapshot("after", own.put(2, "/my/own/pods/a/p", "1"));

    assertThat(Snapshot.diff(before, after).objects())
        .containsExactly(new ObjectChange("pods", "a/p", ObjectChange.What.CREATED));
  }

  @ParameterizedTest
  @CsvSource({
    "/registry/configmaps/kube-system/coredns, configmaps, kube-system/coredns",
    "/registry/namespaces/default, namespaces, default",
    "/registry/minions/master-0, nodes, master-0",
    "/openshift.io/oauth/accesstokens/bearer, oauthaccesstokens, (secret name)",
    "/openshift.io/oauth/accesstokens/sha256~a, oauthaccesstokens, sha256~a",
    "/registry/services/specs/default/kubernetes, services, default/kubernetes",
    "/registry/services/endpoints/default/kubernetes, endpoints, default/kubernetes",
    "/registry/example.com/widgets/ns/w, widgets.example.com, ns/w",
    "/registry/apiregistration.k8s.io/apiservices/v1., apiservices.apiregistration.k8s.io, v1.",
    "/kubernetes.io/secrets/a/b, secrets, a/b",
    "/openshift.io/routes/a/b, routes, a/b",
    "/openshift.io/oauth/clients/c, oauthclients, c",
    "/openshift.io/useridentities/i, identities, i",
    "/registry/controllers/a/b, replicationcontrollers, a/b",
    "/registry/health, keys, /registry/health",
    "compact_rev_key, keys, compact_rev_key",
    "/a, keys, /a"
  })
  void of_key_givesKindAndName(String key, String kind, String name) {
    assertThat(ObjectKey.of(key, "/registry")).isEqualTo(new ObjectKey(kind, name));
  }

  private static EtcdBytes someKeys() {
    return new EtcdBytes()
        .put(1, "/registry/configmaps/a/one", "1")
        .put(2, "/registry/configmaps/a/two", "2")
        .put(3, "/registry/secrets/a/key", "s");
  }

  private Snapshot snapshot(String name, EtcdBytes etcd) throws Exception {
    return Snapshot.inspect(Files.write(folder.resolve(name), etcd.done()));
  }
}
