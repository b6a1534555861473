package io.clusterrecovery.backup.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.backup.TestSite;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.testkit.FakeHost;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredMasterTest {
  @Test
  void manifests_ofMirrorPods_areThoseOnTheHost() {
    List<MasterFile> files =
        TestSite.CONTENTS.of("master-1").stream()
            .filter(file ->
                file.path().startsWith(Components.MANIFESTS) && file.name().endsWith(".yaml"))
            .toList();
    StoredMaster stored = new StoredMaster(files.stream().map(StoredMasterTest::mirror).toList());

    assertThat(stored.choose("new")).contains("m1");
    assertThat(stored.manifests("m1"))
        .zipSatisfy(
            files,
            (made, original) -> {
              assertThat(made.path()).isEqualTo(original.path());
              assertThat(tree(made).path("spec")).isEqualTo(tree(original).path("spec"));
              assertThat(made.text()).doesNotContain("config.mirror", "uid", "-m1");
            });
  }

  @Test
  void requireKeys_emptyHost_namesAllThatItLacks() {
    assertThatThrownBy(
            () -> SnapshotSetUp.requireKeys(FakeHost.named("m0"), "/pki", Optional.empty()))
        .hasMessageContainingAll("etcd/ca.key", "sa.key");
  }

  private static ObjectNode mirror(MasterFile manifest) {
    ObjectNode pod = tree(manifest);
    pod.withObjectProperty("spec").put("nodeName", "m1");
    pod.withObjectProperty("metadata")
        .put("name", pod.at("/metadata/name").asText() + "-m1")
        .put("uid", "1")
        .withObjectProperty("annotations")
        .put("kubernetes.io/config.mirror", "1");
    return pod;
  }

  private static ObjectNode tree(MasterFile manifest) {
    return (ObjectNode) YamlText.parse(manifest.text()).orElseThrow();
  }
}
