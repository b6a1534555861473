package io.clusterrecovery.drill.outages;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.internal.shared.files.Resources;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real API server judges the output of {@code recover extract}. It encrypts with all three local
 * providers.
 */
// Takes about 180 s: two labs with Kubernetes, the deletion of a namespace, and a rewind.
@Tag("long")
class ExtractIT {

  private static final String KINDS =
      "deployments,statefulsets,jobs,services,ingresses,pvc,pv,serviceaccounts,roles,rolebindings,configmaps,secrets,widgets,crd";

  private static final String ENCRYPT =
      """
      set -e
      sed -i 's|--secure-port=6443|& --encryption-provider-config=/etc/kubernetes/encryption.yaml|' /etc/systemd/system/kube-apiserver.service
      systemctl daemon-reload
      systemctl kill -s KILL kube-apiserver
      systemctl restart kube-apiserver
      """;

  @TempDir Path reports;

  @BeforeAll
  static void findTheCommand() {
    System.setProperty("launch.root", Checkout.file("").toString());
  }

  @Test
  void extract_namespaceWasDeleted_bringsItBackAsItWas() throws IOException {
    OutageLab lab = new OutageLab(SystemdOutages.ONE_MASTER, reports, System.out);
    try (lab) {
      createShop(lab);
      Map<String, JsonNode> before = readShop(lab);
      assertThat(before).hasSize(19);
      lab.saveSnapshot();
      BackupSite.write(lab, BackupSite.uid(lab), "");
      String backup = new BackupCommands(lab).take();

      OutageLab.Typed keyless =
          lab.type("recover extract snapshot.db -n shop --secrets -o part.yaml");
      assertThat(keyless.status()).isEqualTo(1);
      assertThat(keyless.screen())
          .contains("aescbc", "aesgcm", "secretbox", "--encryption-config", "1 deployments");
      String extract = "recover extract snapshot.db --secrets --encryption-config encryption.yaml ";
      OutageLab.Typed extracted = lab.type(extract + "-n shop -o back.yaml");
      OutageLab.require(extracted);
      BackupSite.typed(lab, extract + "--kind crd --name gadgets.example.com -o definitions.yaml");
      BackupSite.typed(
          lab,
          "recover extract backups/"
              + backup
              + " --age-key key.txt --secrets -n shop -o same.yaml");
      assertThat(lab.folder().resolve("same.yaml"))
          .hasSameBinaryContentAs(lab.folder().resolve("back.yaml"));

      // Over the living cluster, all its objects are accepted, and change nothing.
      LostObjects.follow(lab, lab.type(extract + "--overwrite -o all.yaml"));
      assertThat(readShop(lab)).isEqualTo(before);
      awaitPhase(lab, "pvc/data", "Bound");

      String bind =
          BackupCommands.find(
                  Files.readString(Checkout.file("docs/extract.md")), "kubectl (patch pv .*)")
              .replace("VOLUME", "disk");
      assertThat(lab.type(kubectlLine(lab, bind)).status()).as("patch of a bound volume").isOne();

      kubectl(lab, "delete namespace/shop crd/widgets.example.com crd/gadgets.example.com");
      awaitPhase(lab, "pv/disk", "Released");
      kubectl(lab, "create -f definitions.yaml");

      String volume = lab.kubectl("master-0", "get", "pv/disk", "-o", "json");
      LostObjects.follow(lab, extracted);
      assertThat(lab.kubectl("master-0", "get", "pv/disk", "-o", "json")).isEqualTo(volume);
      kubectl(lab, bind);

      awaitShop(lab);
      assertThat(readShop(lab)).isEqualTo(before);

      // The chart's next version changes one field and drops another.
      applyChart(lab, "{version: b}");
      assertThat(requireNonNull(readShop(lab).get("ConfigMap chart")).path("data"))
          .hasToString("{\"version\":\"b\"}");

      // A second run changes nothing that exists.
      kubectl(lab, "patch -n shop sa/default -p 'imagePullSecrets: [{name: later}]'");
      Map<String, JsonNode> later = readShop(lab);
      LostObjects.follow(lab, extracted);
      assertThat(readShop(lab)).isEqualTo(later);
    }
  }

  @Test
  void drill_rewindHasLostObjects_printedCommandBringsThemBack() {
    assertThat(OutageDrill.run(List.of("systemd-lost-objects"), reports, System.out)).isTrue();
  }

  private static void createShop(OutageLab lab) throws IOException {
    for (String name : List.of("shop.yaml", "encryption.yaml")) {
      Files.writeString(lab.folder().resolve(name), Resources.text(ExtractIT.class, name));
    }
    lab.lab()
        .host("master-0")
        .write(
            "/etc/kubernetes/encryption.yaml",
            Files.readAllBytes(lab.folder().resolve("encryption.yaml")),
            "0600");
    lab.on(ENCRYPT, 0);
    lab.await("the shop's objects", () -> kubectl(lab, "apply -f shop.yaml"));
    awaitShop(lab);
    applyChart(lab, "{version: a, debug: a}");
    kubectl(lab, "patch -n shop sa/default -p 'imagePullSecrets: [{name: password}]'");
  }

  /** Applies a ConfigMap as Helm 4 does. */
  private static void applyChart(OutageLab lab, String data) throws IOException {
    Files.writeString(
        lab.folder().resolve("chart.yaml"),
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: chart}\ndata: " + data);
    kubectl(lab, "apply -n shop --server-side --field-manager helm -f chart.yaml");
  }

  private static void awaitShop(OutageLab lab) {
    awaitPhase(lab, "pvc/data", "Bound");
    kubectl(lab, "wait -n shop --timeout=2m --for=jsonpath={.status.replicas}=2 deployment/web");
    lab.await(
        "the namespace's defaults",
        () -> kubectl(lab, "get -n shop sa/default cm/kube-root-ca.crt"));
  }

  private static void awaitPhase(OutageLab lab, String object, String phase) {
    kubectl(
        lab, "wait -n shop --timeout=2m --for=jsonpath={.status.phase}=" + phase + " " + object);
  }

  /**
   * {@return labels, specifications and data} UIDs, versions and allocated addresses are masked.
   */
  private static Map<String, JsonNode> readShop(OutageLab lab) throws IOException {
    String json =
        lab.kubectl("master-0", "get", KINDS, "-n", "shop", "-o", "json")
            .replaceAll("(uid|resourceVersion)\": \"[-0-9a-f]+", "$1\": \"")
            .replaceAll("\"10(\\.\\d+){3}\"", "\"address\"");
    Map<String, JsonNode> objects = new TreeMap<>();
    for (JsonNode item : new ObjectMapper().readTree(json).path("items")) {
      objects.put(item.path("kind").asText() + " " + item.at("/metadata/name").asText(), item);
      ((ObjectNode) item).remove("status");
      ((ObjectNode) item.path("metadata")).retain("labels");
    }
    return objects;
  }

  private static void kubectl(OutageLab lab, String arguments) {
    BackupSite.typed(lab, kubectlLine(lab, arguments));
  }

  private static String kubectlLine(OutageLab lab, String arguments) {
    return "%s/kubectl --kubeconfig %s %s"
        .formatted(lab.lab().bin(), lab.lab().kubeconfig(lab.lab().host("master-0")), arguments);
  }
}
