package io.clusterrecovery.etcd.internal.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.DirectWay;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.testkit.FakeHost;
import java.net.URI;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DirectObserverTest {
  private static final URI URL = URI.create("http://192.0.2.2:2379");
  private static final EtcdMember B =
      new EtcdMember("b", "b", List.of(), List.of(URL), EtcdMember.Role.VOTER);

  private final DirectWay way = mock(DirectWay.class);
  private final EtcdEndpoints etcd =
      new EtcdEndpoints(
          List.of(URL),
          url -> mock(EtcdClient.class),
          () -> "",
          host -> url -> mock(EtcdClient.class),
          Optional.empty(),
          Optional.of(way));

  @Test
  @Timeout(30)
  void replies_addressThatNeverAnswers_isDialledOnceAndNotAwaited() {
    CompletableFuture<Boolean> connected = new CompletableFuture<>();
    when(way.isOpen(any())).thenAnswer(call -> connected.get());
    DirectObserver look = new DirectObserver(etcd, mock(RemoteHost.class));

    look.begin(B, List.of());

    assertThat(look.replies(List.of(B), member -> List.of())).isEmpty();
    verify(way, timeout(10_000).only()).isOpen(any());
    connected.complete(false);
  }

  @Test
  void replies_hostOfTheTestKit_dialNothing() {
    FakeHost host = FakeHost.named("a");

    assertThat(new DirectObserver(etcd, host).replies(List.of(B), member -> List.of())).isEmpty();
    verifyNoInteractions(way);
    assertThat(EtcdEndpoints.of(EtcdCluster.at(URL).through(host).build()).direct()).isEmpty();
  }
}
