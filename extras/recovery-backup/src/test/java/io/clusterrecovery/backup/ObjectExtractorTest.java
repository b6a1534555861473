package io.clusterrecovery.backup;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.archive.Envelope;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectExtractorTest extends ExtractFixture {

  private static final String OWNED = ownedBy("apps/v1", "StatefulSet");

  @Test
  void writeTo_allObjects_ordersThemAndCountsTheRest() throws IOException {
    put("example.com/widgets/a/w", "", "");
    put("resourcequotas/a/quota", "", "");
    put("limitranges/a/limits", "", "");
    put("apiextensions.k8s.io/customresourcedefinitions/definition", "", "");
    put("namespaces/a", ",'uid':'u'", ",'status':{'phase':'Active'}");
    put("pods/a/p", OWNED, "");
    put("statefulsets/a/owner", "", "");
    put("persistentvolumeclaims/a/claim", OWNED, "");
    put("secrets/a/s", "", "");
    put("events/a/e", "", "");

    ExtractedObjects result = write(extractor());

    assertThat(names(result))
        .containsExactly("a", "definition", "claim", "owner", "w", "limits", "quota");
    assertThat(result.leftOut())
        .containsExactly(
            "1 pods (a controller makes them again)",
            "1 events (state of the running cluster)",
            "1 secrets (written only with includeSecrets())");
    assertThat(result.removedFields()).containsExactly("ownerReferences", "status", "uid");
    assertThat(result.isComplete()).isTrue();
    ExtractedObjects all = write(extractor().keepEverything());
    assertThat(names(all)).contains("p", "e").doesNotContain("s");
    assertThat(text(all)).contains("uid: u", "phase: Active");
    assertThat(names(write(extractor().kinds("pod").names("p")))).containsExactly("p");
    assertThat(write(extractor().kinds("pod")).isComplete()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "Deployment, deployments, true",
    "deployments.apps, deployments, true",
    "NetworkPolicy, networkpolicies, true",
    "ingress, ingress, true",
    "svc, services/specs, true",
    "dc, deploymentconfigs, true",
    "is.image.openshift.io, imagestreams, true",
    "bc, buildconfigs, true",
    "project, namespaces, true",
    "rc, controllers, true",
    "Mouse, ex.io/mice, true",
    "ms.ex.io, ex.io/mice, true",
    "ms, other.io/mice, false",
    "Gateway, example.com/gateways, true",
    "widgets.example.com, example.com/widgets, true",
    "widgets.example.org, example.com/widgets, false",
    "services.serving.knative.dev, services/specs, false"
  })
  void kinds_asKubectlSpellsThem_select(String typed, String stored, boolean selected)
      throws IOException {
    put(stored + "/a/x", "", "");
    defineMice("None", "");

    assertThat(write(extractor().kinds(typed)).file().isPresent()).isEqualTo(selected);
  }

  @Test
  void writeTo_valueMatchesNothing_saysWhatTheSnapshotHas() throws IOException {
    put("configmaps/a/x", "", "");
    put("roles/b/z", "", "");

    assertThat(write(extractor().namespaces("a", "c")).problems())
        .containsExactly("The snapshot has no namespace 'c'. It has: a, b.");
    assertThat(write(extractor().namespaces("a").kinds("rolle").names("z")).problems())
        .containsExactly("The snapshot has no kind 'rolle' for namespace a. It has: configmaps.");
  }

  @Test
  void writeTo_knownKindWithoutObjects_isOnlyANote() throws IOException {
    put("configmaps/a/x", "", "");

    ExtractedObjects result =
        write(extractor().kinds("ConfigMap", "Node", "CSINode", "CronJob", "EndpointSlice"));

    assertThat(result.problems()).isEmpty();
    assertThat(result.notes()).anyMatch(note -> note.contains("has no kind 'Node' or 'CSINode'"));
    assertThat(write(extractor().kinds("CronJob")).problems())
        .containsExactly("No object is left to write.");
  }

  @Test
  void writeTo_services_keepsOnlyAChosenAddress() throws IOException {
    put("services/specs/a/allocated", "", ",'spec':{'clusterIP':'10.0.0.1'}");
    put(
        "services/specs/a/chosen",
        ",'managedFields':[{'fieldsV1':{'f:spec':{'f:clusterIP':{}}}}]",
        ",'spec':{'clusterIP':'10.0.0.2'}");

    assertThat(text(write(extractor()))).contains("10.0.0.2").doesNotContain("10.0.0.1");
  }

  @ParameterizedTest
  @CsvSource({
    "persistentvolumes, persistentVolumeReclaimPolicy, Delete",
    "persistentvolumes, persistentVolumeReclaimPolicy, Recycle",
    "persistentvolumes, persistentVolumeReclaimPolicy, Retain",
    "snapshot.storage.k8s.io/volumesnapshotcontents, deletionPolicy, Delete"
  })
  void writeTo_storage_isRetainedAndNeverOverwritten(String kind, String field, String policy)
      throws IOException {
    put(kind + "/disk", "", ",'spec':{'%s':'%s'}".formatted(field, policy));
    put("configmaps/a/x", "", "");

    for (ExtractedObjects result :
        List.of(write(extractor()), write(extractor().keepEverything()))) {
      assertThat(text(result)).contains(field + ": Retain");
      assertThat(text(result).contains("The snapshot has the policy " + policy))
          .isEqualTo(!policy.equals("Retain"));
      assertThat(result.toString()).contains("policy Retain");
    }
    ExtractedObjects overwriting = write(extractor().overwriteExisting());
    assertThat(names(overwriting)).containsExactly("x");
    assertThat(overwriting.leftOut()).singleElement().asString().contains("never overwritten");
  }

  @Test
  void commands_changedObject_overwriteItOnlyIfAsked() throws IOException {
    put("persistentvolumeclaims/a/x", "", "");
    Path older = snapshot();
    put("persistentvolumeclaims/a/x", "", ",'spec':1");

    ExtractedObjects plain = write(extractor().since(older));
    Path file = plain.file().orElseThrow();
    String check = "kubectl get -f " + file + " -o name > /dev/null";
    assertThat(plain.commands()).containsExactly("kubectl create -f " + file + " || true", check);
    assertThat(plain.toString())
        .endsWith("\n  " + check)
        .contains("changed, not new")
        .doesNotContain("apply");
    assertThat(plain.toString().replaceAll("\\s+", " "))
        .contains("'being deleted', repeat the commands once");
    assertThat(write(extractor().overwriteExisting()).commands())
        .singleElement()
        .asString()
        .startsWith("kubectl apply -f ")
        .contains("--server-side");
    assertThat(write(extractor().keepEverything()).commands()).isEmpty();
    assertThatThrownBy(() -> extractor().keepEverything().overwriteExisting())
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void since_olderSnapshot_writesNewAndChangedObjects() throws IOException {
    List.of("same", "changed", "status", "deleted")
        .forEach(name -> put("deployments/a/" + name, "", ""));
    Path older = snapshot();
    put("deployments/a/changed", "", ",'spec':1");
    put("deployments/a/status", "", ",'status':1");
    put("deployments/a/new", "", "");
    etcd.delete(++counter, "/registry/deployments/a/deleted");

    assertThat(names(write(extractor().since(older)))).containsExactly("changed", "new");
    ExtractedObjects none = write(extractor().since(older).names("same"));
    assertThat(none.file()).isEmpty();
    assertThat(none.isComplete()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "20, 10, u, ''",
    "20, 1000000020, u, ''",
    "10, 20, u, is the newer one",
    "1000000020, 20, u, before a restore",
    "20, 10, other, different clusters"
  })
  void since_swappedOrForeignSnapshot_isAProblem(
      long revision, long sinceRevision, String sinceUid, String problem) throws IOException {
    ExtractedObjects result =
        write(ObjectExtractor.from(cluster("u", revision)).since(cluster(sinceUid, sinceRevision)));

    assertThat(result.isComplete()).isEqualTo(problem.isEmpty());
    assertThat(result.problems().toString()).contains(problem);
  }

  @Test
  void since_aDayOfWork_keepsMachinesAddressesAndFinishedWork() throws IOException {
    String master = ",'uid':'m','labels':{'node-role.kubernetes.io/control-plane':''}";
    List.of("same", "left", "anew").forEach(name -> put("minions/" + name, ",'uid':'old'", ""));
    put("minions/former", master, "");
    put("leases/kube-node-lease/left", "", ",'spec':{'renewTime':'2026-01-01T00:00:00.123456Z'}");
    put("cronjobs/a/billing", ",'uid':'c'", "");
    put("jobs/a/long", ",'uid':'j'", "");
    put("pods/a/gone", ",'uid':'p'", ",'spec':{'nodeName':'left'},'status':{'podIP':'10.0.0.1'}");
    put("configmaps/kube-public/cluster-info", "", "");
    put(
        "endpointslices/a/web",
        ",'uid':'e','generation':3",
        ",'endpoints':[{'targetRef':{'name':'gone'}},{'targetRef':{'name':'stays'}}]");
    Path older = snapshot();
    List.of("minions/left", "minions/former", "pods/a/gone", "jobs/a/long", "endpointslices/a/web")
        .forEach(key -> etcd.delete(++counter, "/registry/" + key));
    put("minions/same", ",'uid':'old'", ",'status':{'a':1}");
    put("minions/anew", ",'uid':'new'", "");
    put("minions/successor", master, "");
    put("configmaps/kube-public/cluster-info", "", ",'data':{'jws-kubeconfig-a':'b'}");
    put(
        "minions/late",
        ",'uid':'new'",
        ",'spec':{'podCIDR':'10.1.0.0/24'},'status':{'addresses':[1]}");
    put("services/specs/a/shop", "", ",'spec':{'clusterIP':'10.96.0.7'}");
    put("jobs/a/migrate", "", ",'status':{'conditions':[{'type':'Complete','status':'True'}]}");
    put(
        "cronjobs/a/billing",
        ",'uid':'c'",
        ",'status':{'lastScheduleTime':'2026-01-01T02:00:00Z'}");

    ExtractedObjects result = write(extractor().since(older));

    assertThat(names(result)).containsExactlyInAnyOrder("late", "shop");
    assertThat(text(result)).contains("10.96.0.7", "podCIDR", "addresses");
    assertThat(result.notes()).anyMatch(note -> note.matches("These Jobs .*: a/long."));
    assertThat(Files.readString(result.files().get(1)).replaceAll("['\"]", ""))
        .contains(
            "remove_node left old 2026-01-01T00:00:00\n",
            "create_node anew",
            "billing {status:{lastScheduleTime:2026-01-01T02:00:00Z}}",
            "web {endpoints:[{targetRef:{name:stays}}]}",
            "is_silent left 2026-01-01T00:00:00 && correct pods a gone")
        .doesNotContain("remove_node same", "former");

    ExtractedObjects onlyScript = write(extractor().since(older).kinds("CronJob"));
    assertThat(onlyScript.file()).isEmpty();
    assertThat(onlyScript.notes())
        .anyMatch(note -> note.matches("Your selection omits .*: anew, late, left."));
    assertThat(onlyScript.toString()).doesNotContain("kubectl create");
    assertThat(onlyScript.commands()).singleElement().asString().startsWith("sh ");
    assertThat(onlyScript.files().get(0))
        .content()
        .doesNotContain("remove_node '", "remove_node left");
    assertThat(write(ObjectExtractor.from(older).since(snapshot())).notes())
        .noneMatch(note -> note.contains("DELETES"));
  }

  @Test
  void since_deletionAndReturnToDefault_areChangesOfTheUser() throws IOException {
    String byServer = ",'managedFields':[{'manager':'kube-apiserver'}]";
    put("namespaces/gone", "", "");
    put("clusterrolebindings/reset", "", ",'subjects':[1,2]");
    put("clusterrolebindings/upgraded", byServer, "");
    Path older = snapshot();
    put("namespaces/gone", ",'deletionTimestamp':'t'", "");
    put("clusterrolebindings/reset", byServer, ",'subjects':[1]");
    put("clusterrolebindings/upgraded", byServer, ",'subjects':[1]");

    ExtractedObjects result = write(extractor().since(older));

    assertThat(names(result)).containsExactly("reset");
    assertThat(result.toString())
        .contains("1 namespaces (being deleted)", "Deletions are not repeated");
    assertThat(write(extractor()).toString()).contains("namespaces gone was being deleted");
  }

  @Test
  void writeTo_customResource_followsItsDefinition() throws IOException {
    put("ex.io/mice/a/m", "", ",'status':'old'");
    Path older = snapshot();
    put("ex.io/mice/a/m", "", ",'status':'mine'");

    defineMice("None", "");
    assertThat(text(write(extractor().kinds("mice").since(older))))
        .contains("apiVersion: ex.io/v3", "status: mine");
    defineMice("None", "'status':{}");
    assertThat(text(write(extractor().kinds("mice")))).doesNotContain("status");
    defineMice("Webhook", "");
    assertThat(write(extractor()).problems().toString())
        .contains("a/m is written as v1, which its definition does not serve");
  }

  @ParameterizedTest
  @CsvSource({
    "resource.k8s.io/v1, beta2, ResourceClaim",
    "networking.k8s.io/v1, beta1, ServiceCIDR",
    "storage.k8s.io/v1, beta1, VolumeAttributesClass"
  })
  void writeTo_storedAsBeta_writesV1(String stable, String beta, String kind) throws IOException {
    put("things/x", protobuf(stable + beta, kind, named("x").done()));

    assertThat(text(write(extractor()))).contains("apiVersion: " + stable + "\n");
  }

  @ParameterizedTest
  @CsvSource({"matchLabelKeys, In", "mismatchLabelKeys, NotIn"})
  void writeTo_podWithLabelKeys_removesOnlyTheMergedExpression(String field, String operator)
      throws IOException {
    put(
        "pods/a/p",
        ",'labels':{'k':'v'}",
        """
        ,'spec':{'terms':[{'%1$s':['k','absent'],'labelSelector':{'matchExpressions':[
          {'key':'absent','operator':'%2$s','values':['first']},
          {'key':'k','operator':'%2$s','values':['second']},
          {'key':'k','operator':'%2$s','values':['merged']}]}}]}
        """
            .formatted(field, operator));

    assertThat(text(write(extractor())))
        .contains(field, "first", "second")
        .doesNotContain("merged");
  }

  @Test
  void writeTo_definitionIsUnreadable_namesItsObjects() throws IOException {
    put("ex.io/mice/a/m", "", ",'status':'mine'");
    put("apiextensions.k8s.io/customresourcedefinitions/mice.ex.io", new byte[1]);

    assertThat(write(extractor().namespaces("a")).problems())
        .singleElement()
        .asString()
        .contains("a/m is written without its status");
  }

  @Test
  void namespaces_emptyList_isRejected() {
    assertThatThrownBy(() -> extractor().namespaces()).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void writeTo_unreadableValues_costOnlyTheirObjects() throws IOException {
    put("configmaps/a/good", "", "");
    put("configmaps/a/cut", "", ",'data':hidden");
    put("configmaps/a/deep", "", ",'data':" + "[".repeat(201) + "]".repeat(201));
    put("configmaps/a/kms", "k8s:enc:kms:v2:vault:hidden".getBytes(UTF_8));
    put(
        "configmaps/a/newer",
        protobuf(
            "v1",
            "ConfigMap",
            new ProtobufBytes()
                .message(1, new ProtobufBytes().text(1, "newer").text(15, "").number(99, 1))
                .done()));
    // The byte '{' opens a group of protobuf, and '|' closes it.
    put(
        "configmaps/a/groups",
        protobuf("v1", "ConfigMap", ("{".repeat(50_000) + "|".repeat(50_000)).getBytes(UTF_8)));
    put("detours/a/r", protobuf("route.openshift.io/v1", "Detour", new byte[0]));

    ExtractedObjects result = write(extractor());

    assertThat(names(result)).containsExactly("good", "newer");
    assertThat(result.problems()).hasSize(6);
    assertThat(result.problems().toString())
        .contains(
            "a/cut",
            "a/deep",
            "a/groups",
            "KMS plugin 'vault'",
            "know: metadata.#99.",
            "kind Detour")
        .doesNotContain("hidden");
  }

  @Test
  void writeTo_oddNames_stayText() throws IOException {
    String name = "../../x\u001b[2J\n---\n\"\\";
    ObjectNode object =
        new ObjectMapper().createObjectNode().put("apiVersion", "v1").put("kind", "Thing");
    object.putObject("metadata").put("name", name);
    object.putObject("data").put("k".repeat(2000), "\u0085\uFFFF").put(name, "null");
    put("\u001bthings/a/" + name, object.toString().getBytes(UTF_8));
    put("things/a/" + name, new byte[1]);

    ExtractedObjects result = write(extractor());

    assertThat(new YAMLMapper().readTree(text(result))).isEqualTo(object);
    assertThat(result + text(result)).doesNotContain("\u001b");
  }

  @Test
  void includeSecrets_encryptedSecret_needsItsKey() throws Exception {
    byte[] key = "k".repeat(32).getBytes(UTF_8);
    put("secrets/a/s", encrypted("T10:00", key, json("s", "", "")));
    ObjectExtractor extractor = extractor().includeSecrets();

    assertThat(write(extractor).problems().toString()).contains("needs the aescbc key 'T10:00'");
    assertThat(
            write(extractor.encryptionConfiguration(configuration(new byte[32])))
                .problems()
                .toString())
        .contains("does not decrypt");
    ExtractedObjects result = write(extractor.encryptionConfiguration(configuration(key)));
    assertThat(names(result)).containsExactly("s");
    assertThat(Files.getPosixFilePermissions(result.file().orElseThrow()))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertRefused(
        extractor.encryptionConfiguration(result.file().orElseThrow()),
        folder.resolve("new"),
        Code.FILE_UNREADABLE);
  }

  @Test
  void ageKey_backupOfARealCluster_isReadWholeAndLeavesNoCopy() throws IOException {
    List<String> before = TestSite.privateFiles();
    ObjectExtractor extractor =
        ObjectExtractor.from(TestSite.FORMAT_1.resolve(TestSite.STORED))
            .includeSecrets()
            .keepEverything();
    assertRefused(extractor, folder.resolve("new"), Code.BACKUP_KEY_WRONG);

    ExtractedObjects result = write(extractor.ageKey(TestSite.KEY));

    assertThat(result.problems()).isEmpty();
    assertThat(names(result)).contains("kube-system", "kubeadm-config", "master-0");
    assertThat(TestSite.privateFiles()).isEqualTo(before);
  }

  @Test
  void ageKey_encryptedSafetySnapshot_isRead() throws IOException {
    put("configmaps/a/x", "", "");
    Path file = folder.resolve("run-before.db.zst.age");
    try (OutputStream out =
        Envelope.sealing(Files.newOutputStream(file), TestSite.KEY.recipients())) {
      out.write(etcd.done());
    }

    assertThat(names(write(ObjectExtractor.from(file).ageKey(TestSite.KEY)))).containsExactly("x");
  }

  @Test
  void writeTo_fileExistsOrFolderIsMissing_isRefused() throws IOException {
    put("configmaps/a/x", "", "");
    Path file = Files.writeString(folder.resolve("mine"), "mine");

    assertRefused(extractor(), file, Code.FILE_UNWRITABLE);
    assertRefused(extractor(), folder.resolve("missing/new"), Code.FILE_UNWRITABLE);
    assertThat(file).hasContent("mine");
  }

  private static void assertRefused(ObjectExtractor extractor, Path file, Code code) {
    assertThatThrownBy(() -> extractor.writeTo(file))
        .isInstanceOfSatisfying(RefusedException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  /** In UTF-16 and with CRLF, as Windows PowerShell saves a file. */
  private Path configuration(byte[] key) throws IOException {
    return Files.writeString(
        newFile(),
        "resources:\r\n- providers: [{aescbc: {keys: [{name: 'T10:00', secret: %s}]}}]\r\n"
            .formatted(Base64.getEncoder().encodeToString(key)),
        UTF_16);
  }

  private Path cluster(String uid, long revision) throws IOException {
    byte[] namespace =
        protobuf(
            "v1",
            "Namespace",
            new ProtobufBytes()
                .message(1, new ProtobufBytes().text(1, "kube-system").text(5, uid))
                .done());
    return Files.write(
        newFile(),
        new EtcdBytes().put(revision, "/registry/namespaces/kube-system", namespace).done());
  }
}
