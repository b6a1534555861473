package io.clusterrecovery.etcd.internal.platform.staticpod;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.host.PodManifest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinManifestTest {
  private static final String MEMBERS = "a=https://10.0.0.1:2380,b=https://10.0.0.2:2380";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "    - --initial-cluster=b=https://10.0.0.2:2380\n",
        "    - --initial-cluster=b=https://10.0.0.2:2380\n    - --initial-cluster-state=new\n",
        "    - '--initial-cluster=b=https://10.0.0.2:2380'\n"
      })
  void of_anyEarlierFlags_joinsTheseMembers(String flags) {
    String original =
        "kind: Pod\nmetadata: {name: etcd}\nspec:\n  containers:\n  - name: etcd\n    command:\n    - etcd\n    - --name=b\n"
            + flags;

    PodManifest joining = PodManifest.parse(JoinManifest.of(original, MEMBERS)).orElseThrow();

    assertThat(joining.flag("--initial-cluster")).hasValue(MEMBERS);
    assertThat(joining.flag("--initial-cluster-state")).hasValue("existing");
    assertThat(joining.flag("--name")).hasValue("b");
  }
}
