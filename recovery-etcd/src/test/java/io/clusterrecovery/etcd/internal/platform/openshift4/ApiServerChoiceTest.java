package io.clusterrecovery.etcd.internal.platform.openshift4;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EncryptedBy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiServerChoiceTest {
  /**
   * Keys are names with blanks between them; "plain" is a revision without encryption, and "none"
   * no revision.
   */
  @ParameterizedTest
  @CsvSource({
    // release, snapshot, backup, host, what runs
    "4.16, 1, 1, 1, script",
    "4.16, 1, 1, 3 2, script",
    "4.16, 1, 1, none, script",
    "4.16, 2, 1, 2 1, refused",
    "4.16, 1, plain, 1, refused",
    "4.21, 1, 1, 1, script",
    "4.21, '', plain, plain, script",
    "4.21, 1 2, 2 1, 2 1, script",
    "4.21, 1, 1, 2 1, backup",
    "4.21, 1, 1, 3 2, backup",
    "4.21, 1, 1, plain, backup",
    "4.21, 1, 1, none, backup",
    "4.21, '', plain, 1, backup",
    "4.21, 2, 1, 2 1, script",
    "4.21, 1, none, 1, script",
    "4.21, 1, 2, 3 2, refused",
    "4.21, 1 2, 1, 2, refused",
    "5.0, 1, none, plain, refused"
  })
  void tell_byWhereTheKeysAre_choosesTheRevisionOrRefuses(
      String release, String snapshot, String backup, String host, String outcome) {
    List<EncryptedBy> used =
        names(snapshot).map(name -> new EncryptedBy("aescbc", "v1", name, 9)).toList();
    ApiServerChoice choice =
        new ApiServerChoice(
            OpenShift4Release.parse(release).orElseThrow(),
            used,
            revision(4, backup),
            revision(9, host));
    Plan.Builder plan = Plan.of("restore", "m0");

    choice.tell("m0", plan);

    assertThat(plan.build().refusals())
        .extracting(Refusal::code)
        .isEqualTo(outcome.equals("refused") ? List.of(Code.ENCRYPTION_KEY_MISSING) : List.of());
    assertThat(choice.replacesManifest()).isEqualTo(outcome.equals("backup"));
    assertThat(plan.build().toString()).doesNotContain("c2VjcmV0");
  }

  @Test
  void of_keysThatTheConfigurationDoesNotName_areNotUsed() {
    ApiServerRevision revision = revision(4, "plain").orElseThrow();

    assertThat(revision.describe()).isEqualTo("kube-apiserver-pod-4 with no encryption keys");
  }

  private static Stream<String> names(String keys) {
    return Stream.of(keys.split(" ")).filter(name -> !name.isEmpty());
  }

  private static Optional<ApiServerRevision> revision(int number, String keys) {
    String folder = ApiServerRevision.RESOURCES + "/kube-apiserver-pod-" + number;
    String flag =
        keys.equals("plain")
            ? ""
            : "encryption-provider-config: [%s]"
                .formatted(ApiServerRevision.RESOURCES + ApiServerRevision.KEYS);
    String providers =
        names(keys)
            .map("{aescbc: {keys: [{name: '%s', secret: c2VjcmV0}]}}"::formatted)
            .collect(Collectors.joining(", "));
    Map<String, String> files =
        Map.of(
            folder + ApiServerRevision.CONFIG,
            "apiServerArguments: {%s}".formatted(flag),
            folder + ApiServerRevision.KEYS,
            "resources: [{resources: [secrets], providers: [%s]}]".formatted(providers));
    String manifest =
        keys.equals("none") ? "{}" : "{\"hostPath\":{\"path\":\"%s\"}}".formatted(folder);
    return ApiServerRevision.of(
        manifest.getBytes(UTF_8),
        path -> Optional.ofNullable(files.get(path)).map(text -> text.getBytes(UTF_8)));
  }
}
