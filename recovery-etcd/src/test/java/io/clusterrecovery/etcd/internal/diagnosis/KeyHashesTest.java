package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_SELF;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.KeyHash;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyHashesTest {
  private static final URI URL = URI.create("https://a.test:2379");

  private final EtcdClient etcd = mock(EtcdClient.class, RETURNS_SELF);

  @Test
  void ask_largeDatabase_hashesOnlyOnRequest() {
    List<KeyHashes.Member> members = List.of(member("a", 1), member("b", 257));

    assertThat(KeyHashes.ask(members, false).omitted().get("b"))
        .contains("not compared", "257 MiB");
    verifyNoInteractions(etcd);

    when(etcd.hash(9)).thenReturn(new KeyHash(0, 1));
    assertThat(KeyHashes.ask(members, true).byHost()).containsOnlyKeys("a", "b");
  }

  @Test
  void ask_firstMemberIsStillHashing_asksNoOther() {
    when(etcd.hash(9)).thenThrow(EtcdCallException.noAnswer(URL, "hash", "no answer"));

    assertThat(KeyHashes.ask(List.of(member("a", 1), member("b", 1)), false).omitted().get("a"))
        .contains("no answer");
    verify(etcd).hash(9);
  }

  @Test
  void ask_compactionBetweenTwoHashes_comparesNothing() {
    when(etcd.hash(9)).thenReturn(new KeyHash(0, 1), new KeyHash(5, 2));

    KeyHashes hashes = KeyHashes.ask(List.of(member("a", 1), member("b", 1)), false);

    assertThat(hashes.byHost()).isEmpty();
    assertThat(hashes.omitted().get("b")).contains("compacted");
  }

  private KeyHashes.Member member(String host, long mebibytes) {
    return new KeyHashes.Member(
        host,
        new EtcdClient.EndpointStatus(
            "c", host, "a", 9, 9, "3.6.16", EtcdMember.Role.VOTER, mebibytes << 20),
        new EtcdEndpoints(List.of(URL), url -> etcd));
  }
}
