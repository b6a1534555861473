package io.clusterrecovery.k8s.internal.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.Master;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.csr.FakeApi;
import io.clusterrecovery.testkit.FakeClock;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** In the documents, {@code @N} is the time N seconds ago. */
class WorkProofsTest {
  private static final String MIRROR = "annotations: {'kubernetes.io/config.mirror': x}";

  @AutoClose private final FakeApi api = new FakeApi(new FakeClock());
  private final List<MasterReports.Report> reports = new ArrayList<>();
  private final List<String> unproven = new ArrayList<>();
  private final WorkProofs proofs =
      new WorkProofs(
          KubeApi.of(api.client()), new Master("m0", "10.0.0.1"), reports::add, unproven::add);

  @ParameterizedTest
  @EnumSource(names = {"CONTROLLER_MANAGER", "SCHEDULER", "NODE"})
  void refine_usersObjectsWait_findsNoFault(Part part) {
    api.objects.put("/api/v1/nodes/m0", parse("{metadata: {name: m0}}"));
    putList("/apis/apps/v1/deployments", "{metadata: {generation: 1, creationTimestamp: @999}}");
    putList(
        "/api/v1/pods",
        "{metadata: {creationTimestamp: @999}, spec: {schedulerName: default-scheduler}, status: {phase: Pending}}");

    assertThat(refine(part)).isEqualTo(State.PROVEN);
    assertThat(reports).isEmpty();
    assertThat(unproven).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"API_SERVER", "NODE"})
  void refine_readFails_saysWhatIsNotProven(Part part) {
    api.fault = call -> 504;

    assertThat(refine(part)).isEqualTo(State.PROVEN);
    assertThat(unproven).singleElement().asString().contains("504");
  }

  @ParameterizedTest
  @CsvSource({"kube-system, 500, 2", "kube-system, 30, 1", "shop, 500, 1"})
  void refine_node_reportsPressureAndStaticPodsThatHaveHadTheirTime(
      String namespace, int age, int reported) {
    api.objects.put(
        "/api/v1/nodes/m0",
        parse("{status: {conditions: [{type: DiskPressure, status: 'True', message: full}]}}"));
    putList(
        "/api/v1/pods",
        "{metadata: {namespace: %s, %s}, status: {conditions: [{type: Ready, lastTransitionTime: @500}], containerStatuses: [{ready: false, state: {running: {startedAt: @%s}}}]}}"
            .formatted(namespace, MIRROR, age));

    assertThat(refine(Part.NODE)).isEqualTo(State.PROVEN);
    assertThat(reports).hasSize(reported).first().asString().contains("DiskPressure: \"full\"");
  }

  @Test
  void checkOperators_severalAreDegraded_quotesThoseOfTheControlPlane() {
    String degraded =
        "{metadata: {name: %s}, status: {conditions: [{type: Degraded, status: '%s', message: 'why not'}]}}";
    api.objects.put(
        "/apis/config.openshift.io/v1", parse("{resources: [{name: clusteroperators}]}"));
    api.objects.put(
        "/apis/config.openshift.io/v1/clusteroperators",
        parse(
            "{items: [%s, %s, %s]}"
                .formatted(
                    degraded.formatted("etcd", "True"),
                    degraded.formatted("ingress", "True"),
                    degraded.formatted("kube-apiserver", "False"))));

    proofs.checkOperators();

    assertThat(reports)
        .extracting(MasterReports.Report::evidence)
        .containsExactly("The operator etcd is degraded: \"why not\"");
  }

  @ParameterizedTest
  @CsvSource({
    "50, 0, 900, ''",
    "49, 2, 900, ''",
    "51, 30, 900, ahead",
    "9, 99, 900, behind",
    "9, 99, 0, ''"
  })
  void cacheRules_cachedLease_mayOnlyLagALittle(int revision, int age, int acquired, String found) {
    String lease = "{metadata: {resourceVersion: '%s'}, spec: {renewTime: @%s, acquireTime: @%s}}";

    assertThat(
            CacheRules.judge(
                    parse(lease.formatted(revision, age, 900)),
                    parse(lease.formatted(50, 0, acquired)))
                .orElse("")
                .replaceFirst(".*(ahead|behind).*", "$1"))
        .isEqualTo(found);
  }

  private State refine(Part part) {
    return proofs
        .refine(List.of(Link.of("m0", part, State.PROVEN).withRenewal(FakeClock.START)))
        .get(0)
        .state();
  }

  private void putList(String path, String items) {
    api.objects.put(path, parse("{metadata: {continue: more}, items: [%s]}".formatted(items)));
  }

  private static JsonObject parse(String json) {
    return JsonParser.parseString(
            Pattern.compile("@(\\d+)")
                .matcher(json)
                .replaceAll(age ->
                    "'%s'".formatted(FakeClock.START.minusSeconds(Long.parseLong(age.group(1))))))
        .getAsJsonObject();
  }
}
