package io.clusterrecovery.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.archive.Envelope;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtractKeysTest extends ExtractFixture {

  private static final String KUBE = "k".repeat(16);
  private static final String ROUTES = "r".repeat(16);

  @BeforeEach
  void putEncryptedRoute() throws Exception {
    putEncrypted("/openshift.io/routes/a/web", ROUTES, "");
    putEncrypted(
        "/kubernetes.io/secrets/openshift-apiserver/encryption-config-3",
        KUBE,
        ",'data':{'encryption-config':'%s'}".formatted(base64(configuration(ROUTES))));
  }

  @Test
  void writeTo_staticResourcesBesideTheSnapshot_openTheKeysOfRoutes() throws IOException {
    Path beside =
        Files.write(folder.resolve("static_kuberesources_1.tar.gz"), Arrays.copyOf(archive(), 20));
    ExtractedObjects damaged = write(extractor());
    assertThat(damaged.problems().toString()).contains("beside the snapshot");
    assertThat(damaged.notes().toString()).contains(beside + " cannot be searched");

    Files.write(beside, archive());

    assertThat(write(extractor()).written()).containsOnlyKeys("routes");
  }

  @Test
  void encryptionConfiguration_archiveSecretOrAliases_isRead() throws IOException {
    String aliases =
        "a: &key %s\nb: &named {name: '1'}\nresources: [{providers: [{aescbc: {keys: [{<<: *named, secret: *key }]}}]}]"
            .formatted(base64(KUBE));
    String secret = "kind: Secret\ndata: {any: %s}".formatted(base64(configuration(KUBE)));

    for (byte[] file : List.of(archive(), aliases.getBytes(UTF_8), secret.getBytes(UTF_8))) {
      assertThat(write(extractor().encryptionConfiguration(Files.write(newFile(), file))).written())
          .containsOnlyKeys("routes");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'resources:;\tsecret: hidden', 'line 2 is no valid YAML, and has a tab'",
    "'a: &hidden [*hidden ]', too large"
  })
  void encryptionConfiguration_brokenYaml_saysWhyWithoutQuotingIt(String text, String why)
      throws IOException {
    Path file = Files.writeString(newFile(), text.replace(';', '\n'));

    assertThatThrownBy(() -> write(extractor().encryptionConfiguration(file)))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(why)
        .hasMessageNotContaining("hidden");
  }

  @Test
  void ageKey_backupOfOpenShift_bringsItsKeys() throws IOException {
    Map<String, byte[]> entries =
        new LinkedHashMap<>(
            Map.of(
                "snapshot_backup.db",
                etcd.done(),
                "static_kuberesources_backup.tar.gz",
                archive()));
    List<String> listed =
        entries.entrySet().stream()
            .map(each ->
                "{'name':'%s','length':%s,'sha256':'%s'}"
                    .formatted(each.getKey(), each.getValue().length, Sha256.hex(each.getValue())))
            .toList();
    entries.put(
        "manifest.json",
        "{'format':1,'cluster':'032af8da-0000-0000-0000-000000000000','time':'2026-12-01T00:00:00Z','revision':1,'stale':false,'platform':'openshift4','member':'m','versions':{},'gaps':[],'hosts':[],'entries':%s}"
            .formatted(listed)
            .replace('\'', '"')
            .getBytes(UTF_8));
    Path backup = folder.resolve("032af8da-20261201T000000Z-r1.tar.zst.age");
    writeTar(Envelope.sealing(Files.newOutputStream(backup), TestSite.KEY.recipients()), entries);

    assertThat(write(ObjectExtractor.from(backup).ageKey(TestSite.KEY)).written())
        .containsOnlyKeys("routes");
  }

  private void putEncrypted(String etcdKey, String key, String fields) throws Exception {
    etcd.put(++counter, etcdKey, encrypted("1", key.getBytes(UTF_8), json("x", "", fields)));
  }

  private static byte[] archive() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    writeTar(
        new GZIPOutputStream(bytes),
        Map.of(
            "static-pod-resources/kube-apiserver-pod-7/secrets/encryption-config/encryption-config",
            configuration(KUBE).getBytes(UTF_8)));
    return bytes.toByteArray();
  }

  private static void writeTar(OutputStream out, Map<String, byte[]> files) throws IOException {
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        TarArchiveEntry entry = new TarArchiveEntry(file.getKey());
        entry.setSize(file.getValue().length);
        tar.putArchiveEntry(entry);
        tar.write(file.getValue());
        tar.closeArchiveEntry();
      }
    }
  }

  private static String configuration(String key) {
    return "resources: [{providers: [{aescbc: {keys: [{name: '1', secret: %s}]}}]}]"
        .formatted(base64(key));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
