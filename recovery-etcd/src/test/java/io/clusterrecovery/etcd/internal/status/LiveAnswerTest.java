package io.clusterrecovery.etcd.internal.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveAnswerTest {
  private final EtcdCallException late =
      EtcdCallException.noAnswer(URI.create("https://a.test:2379"), "read", "no answer");
  private final EtcdClient etcd = mock(EtcdClient.class);

  @BeforeEach
  void serveKubernetesWithoutTheInstallersObjects() {
    when(etcd.status())
        .thenReturn(new EndpointStatus("c", "a", "a", 9, 9, "3.6.16", EtcdMember.Role.VOTER, 1));
    when(etcd.value("/registry/namespaces/kube-system"))
        .thenReturn(Optional.of("11111111-1111-1111-1111-111111111111".getBytes(UTF_8)));
  }

  @Test
  void of_oneObjectIsMissing_namesItAndIsNotBare() {
    when(etcd.value("/registry/role")).thenReturn(Optional.of(new byte[1]));

    assertThat(ask())
        .returns(false, LiveAnswer::bare)
        .returns(List.of("/registry/map"), LiveAnswer::missing);
  }

  @Test
  void of_callIsLateOnce_asksAgain() {
    when(etcd.value("/registry/role")).thenThrow(late).thenReturn(Optional.empty());

    assertThat(ask()).returns(true, LiveAnswer::bare).returns(true, LiveAnswer::complete);
  }

  @Test
  void of_callStaysWithoutAnswer_isNeitherYesNorNo() {
    when(etcd.value("/registry/role")).thenThrow(late);

    assertThat(ask()).returns(false, LiveAnswer::bare).returns(false, LiveAnswer::complete);
  }

  @ParameterizedTest
  @CsvSource({"request timed out, false", "leader changed, false", "no leader, true"})
  void of_etcdRefusesTheRead_isANoOnlyWithoutALeader(String words, boolean complete) {
    doThrow(
            EtcdCallException.refused(
                URI.create("https://a.test:2379"), "read", "etcdserver: " + words))
        .when(etcd)
        .linearizableRead();

    assertThat(ask()).returns(false, LiveAnswer::quorum).returns(complete, LiveAnswer::complete);
  }

  @Test
  void of_etcdRefusesToListAlarms_isIncomplete() {
    when(etcd.alarms())
        .thenThrow(
            EtcdCallException.refused(
                URI.create("https://a.test:2379"), "alarms", "etcdserver: no leader"));

    assertThat(ask()).returns(true, LiveAnswer::quorum).returns(false, LiveAnswer::complete);
  }

  private LiveAnswer ask() {
    return LiveAnswer.of(etcd, List.of(), List.of("/map", "/role"));
  }
}
