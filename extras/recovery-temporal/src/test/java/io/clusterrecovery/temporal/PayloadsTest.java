package io.clusterrecovery.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.internal.RecoveryActivities.Planned;
import io.clusterrecovery.temporal.internal.SetRequest;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DefaultDataConverter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Workers and clients of two releases may talk to each other. */
class PayloadsTest {
  private static final DataConverter CONVERTER = DefaultDataConverter.newDefaultInstance();

  static Stream<Object> payloads() {
    return Stream.of(
        new RecoveryRequest(List.of("shop", "bank"), 2, 1),
        new Approval("f00", "alice", List.of("master-1 is off")),
        new ClusterStatus("shop", "uid", State.NEEDS_APPROVAL, "plan", "f00", List.of("off")),
        new SetRequest(List.of("shop"), 2, 1, Map.of("shop", List.of("--own-data"))),
        new WaitingPlan("f00", List.of("off"), "details", "{}"),
        new Planned(false, "plan", "f00", List.of("off"), "details", "{}"));
  }

  @ParameterizedTest
  @MethodSource("payloads")
  void read_withAFieldOfALaterRelease_ignoresIt(Object sent) {
    String json = json(sent);
    String later = json.substring(0, json.length() - 1) + ",\"later\":[{\"a\":1}]}";
    assertThat(read(later, sent.getClass())).isEqualTo(sent);
  }

  @Test
  void read_stateOfALaterRelease_isUnknown() {
    String json = json(ClusterStatus.of("shop", "uid", State.DONE, "")).replace("DONE", "LATER");
    ClusterStatus status = read(json, ClusterStatus.class);
    assertThat(status.state()).isEqualTo(State.UNKNOWN);
    assertThat(status.ended()).isFalse();
  }

  private static String json(Object value) {
    return CONVERTER.toPayload(value).orElseThrow().getData().toStringUtf8();
  }

  private static <T> T read(String json, Class<T> type) {
    Payload payload =
        Payload.newBuilder()
            .putMetadata("encoding", ByteString.copyFromUtf8("json/plain"))
            .setData(ByteString.copyFromUtf8(json))
            .build();
    return CONVERTER.fromPayload(payload, type, type);
  }
}
