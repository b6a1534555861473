package io.clusterrecovery.k8s.internal.cleaning;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.openshift.SignerManifest;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The first release's annotations on a cluster's objects are understood. */
class StoredAnnotationsTest {

  @Test
  void suspended_webhooksOfTheFirstRelease_areKnownAndPutBack() throws IOException {
    WebhookConfig config =
        new WebhookConfig("validating", "/webhooks", stored("suspended-webhooks.json"));

    assertThat(config.suspended()).containsExactly("a.example.com", "b.example.com");
    WebhookConfig back = config.with(Set.of(), config.suspended());
    assertThat(back.suspended()).isEmpty();
    assertThat(back.document().getAsJsonArray("webhooks"))
        .allSatisfy(webhook ->
            assertThat(JsonDocument.text(webhook.getAsJsonObject(), "failurePolicy"))
                .isEqualTo("Fail"));
  }

  @Test
  void read_signerPodOfTheFirstRelease_isOfThatRun() throws IOException {
    assertThat(SignerManifest.read(stored("signer-pod.json")).run())
        .contains("20261123-000000-1606af");
  }

  private static JsonObject stored(String name) throws IOException {
    String file = "version-1/" + name;
    try (Reader in =
        new InputStreamReader(
            requireNonNull(StoredAnnotationsTest.class.getResourceAsStream(file), file), UTF_8)) {
      return JsonParser.parseReader(in).getAsJsonObject();
    }
  }
}
