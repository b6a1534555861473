package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LostNodesTest {
  private static final Instant RESTORED = Instant.parse("2026-11-23T01:00:00Z");
  private static final String BEFORE = "2026-11-23T00:00:00Z";
  private static final String LATER = "2026-11-23T01:00:09Z";
  private static final String NODE = "/api/v1/nodes/master-1";
  private static final String LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/master-1";
  private static final String PODS = "/api/v1/namespaces/kube-system/pods";

  private final Map<String, String> objects = new HashMap<>();
  private final List<String> deletions = new ArrayList<>();
  private final ApiClient client =
      new ApiClient(new OkHttpClient.Builder().addInterceptor(this::answer).build())
          .setBasePath("http://api.test");
  private ToIntFunction<String> status = call -> 200;

  LostNodesTest() {
    objects.put("/version", "{}");
    objects.put(
        PODS,
        "{'items': [{'metadata': {'name': 'etcd-1', 'uid': 'p'}, 'fieldOfALaterVersion': 1}]}");
    node(BEFORE, BEFORE, "True");
  }

  @Test
  void run_staleNode_deletesTheVeryNodeAndPodsThatItSaw() {
    assertThat(run()).containsExactly("master-1");

    assertThat(deletions)
        .containsExactly(
            NODE + " {'preconditions':{'uid':'n','resourceVersion':'7'}}",
            PODS + "/etcd-1 {'preconditions':{'uid':'p'},'gracePeriodSeconds':0}");
  }

  @Test
  void run_killedAfterTheNode_deletesItsPods() {
    objects.remove(NODE);

    assertThat(run()).containsExactly("master-1");
    assertThat(deletions).singleElement().asString().startsWith(PODS);
  }

  @Test
  void run_nodeAndPodsAreGone_hasNothingToDo() {
    objects.remove(NODE);
    objects.put(PODS, "{'items': []}");

    assertThat(run()).isEmpty();
    assertThat(deletions).isEmpty();
  }

  /** A run that is resumed finds the master that has joined meanwhile. */
  @Test
  void run_newMasterOfTheSameName_isLeftAlone() {
    node(LATER, LATER, "True");

    assertThat(run()).isEmpty();
    assertThat(deletions).isEmpty();
  }

  @Test
  void run_heartbeatAfterTheRestore_isRefusedUntilTheHostIsOff() {
    node(BEFORE, LATER, "True");
    assertRefusedAsAlive();

    node(BEFORE, LATER, "Unknown");
    assertThat(run()).containsExactly("master-1");
  }

  /** The snapshot can remember the node as unreachable, from an earlier time. */
  @ParameterizedTest
  @ValueSource(strings = {"True", "Unknown"})
  void run_leaseRenewedAfterTheRestore_isRefused(String ready) {
    node(BEFORE, BEFORE, ready);
    objects.put(LEASE, "{'spec': {'renewTime': '2026-11-23T01:05:00Z'}}");

    assertRefusedAsAlive();
  }

  @Test
  void run_kubeletReportsJustBeforeTheDeletion_deletesNothing() {
    status =
        call -> {
          if (!call.startsWith("DELETE")) {
            return 200;
          }
          node(BEFORE, LATER, "True");
          return 409;
        };

    assertThatThrownBy(this::run).hasMessageContaining("master-1 was declared lost, but");
    assertThat(deletions).isEmpty();
  }

  @Test
  void run_eachCallFailsOnce_triesAgain() {
    Set<String> failed = new HashSet<>();
    status = call -> failed.add(call) ? 503 : 200;

    assertThat(run()).containsExactly("master-1");
    assertThat(deletions).hasSize(2);
  }

  @Test
  void run_notAllowed_isRefusedWithTheAnswer() {
    status = call -> 403;

    assertThatThrownBy(this::run).isInstanceOf(RefusedException.class).hasMessageContaining("403");
  }

  @Test
  void carryOut_shownPlan_runs() {
    PlanContract.by(new FakeClock())
        .assertRuns("LostNodes", () -> new LostNodes(client, List.of("master-1"), RESTORED));
  }

  private void assertRefusedAsAlive() {
    assertThat(catchThrowableOfType(RefusedException.class, this::run).code())
        .isEqualTo(Code.LOST_MEMBER_ALIVE);
    assertThat(deletions).isEmpty();
  }

  private List<String> run() {
    return RunContext.builder()
        .clock(new FakeClock())
        .build()
        .carryOut(new LostNodes(client, List.of("master-1"), RESTORED));
  }

  private void node(String created, String heartbeat, String ready) {
    objects.put(
        NODE,
        """
        {'metadata': {'name': 'master-1', 'uid': 'n', 'resourceVersion': '7',
           'creationTimestamp': '%s'},
         'spec': {},
         'status': {'conditions': [{'type': 'Ready', 'lastHeartbeatTime': '%s', 'status': '%s',
           'lastTransitionTime': '2026-11-23T01:01:00Z'}]}}
        """
            .formatted(created, heartbeat, ready));
  }

  /** Takes the place of a server. */
  private Response answer(Interceptor.Chain chain) throws IOException {
    Request request = chain.request();
    String path = request.url().encodedPath();
    int code = status.applyAsInt(request.method() + " " + path);
    if (code == 200 && request.method().equals("DELETE")) {
      Buffer options = new Buffer();
      requireNonNull(request.body()).writeTo(options);
      deletions.add(path + " " + options.readUtf8().replace('"', '\''));
      objects.remove(path);
      objects.computeIfPresent(PODS, (list, pods) -> path.startsWith(list) ? "{}" : pods);
    } else if (code == 200 && !objects.containsKey(path)) {
      code = 404;
    }
    String body = objects.getOrDefault(path, "{}").replace('\'', '"');
    return new Response.Builder()
        .request(request)
        .protocol(Protocol.HTTP_1_1)
        .code(code)
        .message("")
        .body(ResponseBody.create(body, MediaType.get("application/json")))
        .build();
  }
}
