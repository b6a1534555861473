package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which objects are written, and in which form. */
class ExtractRulesTest extends ExtractFixture {

  @ParameterizedTest
  @CsvSource({
    "pods, apps/v1, StatefulSet, statefulsets, false",
    "controllers, apps.openshift.io/v1, DeploymentConfig, deploymentconfigs, false",
    "routes, networking.k8s.io/v1, Ingress, ingress, false",
    "pods, build.openshift.io/v1, Build, builds, false",
    "pods, v1, Node, minions, false",
    "pods, apps.ex.io/v1, StatefulSet, statefulsets, true",
    "configmaps, apps/v1, Deployment, deployments, true",
    "endpointslices, v1, Service, services/specs, true",
    "configmaps, ex.io/v1, Mouse, ex.io/mice, true"
  })
  void writeTo_ownedObject_isLeftOutOnlyForAKnownController(
      String kind, String version, String owner, String ownerKey, boolean written)
      throws IOException {
    put(kind + "/a/x", ownedBy(version, owner), "");
    put(ownerKey + "/a/owner", "", "");

    ExtractedObjects result = write(extractor().names("x"));

    assertThat(result.file().isPresent()).isEqualTo(written);
    assertThat(result.leftOutObjects().toString().contains(" a/x")).isEqualTo(!written);
  }

  @Test
  void writeTo_ownerIsMissingOrUnreadable_writesItsObject() throws IOException {
    put("pods/a/p", ownedBy("apps/v1", "ReplicaSet"), "");
    put("replicasets/a/owner", ownedBy("apps/v1", "Deployment"), "");
    assertThat(names(write(extractor()))).containsExactly("owner");

    put("deployments/a/owner", new byte[1]);
    assertThat(write(extractor()).written()).containsOnlyKeys("replicasets");
  }

  @Test
  void writeTo_stateOfAnOperator_comesBeforeItsOwnerWithItsAddress() throws IOException {
    put("ex.io/mice/a/owner", "", "");
    put("statefulsets/a/set", ownedBy("ex.io/v1", "Mouse"), "");
    put("services/specs/a/s", ownedBy("ex.io/v1", "Mouse"), ",'spec':{'clusterIP':'10.0.0.1'}");

    ExtractedObjects result = write(extractor());

    assertThat(names(result)).containsExactly("s", "set", "owner");
    assertThat(text(result)).contains("10.0.0.1");
  }

  @Test
  void writeTo_lastAppliedConfiguration_staysExceptInASecret() throws IOException {
    String applied = ",'annotations':{'kubectl.kubernetes.io/last-applied-configuration':'%s'}";
    put("secrets/a/s", applied.replace("%s", "password"), "");
    put("configmaps/a/c", applied.replace("%s", "setting"), "");

    assertThat(text(write(extractor().includeSecrets())))
        .contains("setting")
        .doesNotContain("password");
  }

  @Test
  void writeTo_volumeSnapshot_keepsItsLinkOrIsAProblem() throws IOException {
    String order = ",'spec':{'source':{'persistentVolumeClaimName':'db'}}";
    put("snapshot.storage.k8s.io/volumesnapshots/b/pending", "", order);
    put(
        "snapshot.storage.k8s.io/volumesnapshots/a/monday",
        "",
        order + ",'status':{'boundVolumeSnapshotContentName':'c'}");
    put(
        "snapshot.storage.k8s.io/volumesnapshotcontents/c",
        "",
        ",'spec':{'source':{'volumeHandle':'disk'},'volumeSnapshotRef':{'namespace':'a','uid':'u'}},'status':{'snapshotHandle':'copy'}");

    ExtractedObjects result = write(extractor().namespaces("a"));

    assertThat(result.problems()).isEmpty();
    assertThat(text(result))
        .contains("volumeSnapshotContentName: c", "snapshotHandle: copy")
        .doesNotContain("ClaimName", "volumeHandle", "uid");
    assertThat(write(extractor()).problems())
        .singleElement()
        .asString()
        .contains("b/pending", "new snapshot");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "cronjobs | batch/v1beta1 | CronJob | {'schedule':'CRON_TZ=UTC @daily'} | batch/v1 | 'schedule':'@daily','timeZone':'UTC'",
        "ingress | extensions/v1beta1 | Ingress | {'backend':{'serviceName':'s','servicePort':80}} | networking.k8s.io/v1 | 'defaultBackend':{'service':{'name':'s','port':{'number':80}}}",
        "ingress | networking.k8s.io/v1beta1 | Ingress | {'rules':[{'http':{'paths':[{'backend':{'serviceName':'s','servicePort':'web'}}]}}]} | networking.k8s.io/v1 | {'name':'web'}}},'pathType'",
        "poddisruptionbudgets | policy/v1beta1 | PodDisruptionBudget | {'selector':{}} | policy/v1 | 'operator':'Exists'",
        "daemonsets | extensions/v1beta1 | DaemonSet | {'templateGeneration':1} | apps/v1 | 'spec':{}",
        "apiextensions.k8s.io/customresourcedefinitions | apiextensions.k8s.io/v1beta1 | CustomResourceDefinition | {'version':'v1','validation':{'openAPIV3Schema':{'properties':{'spec':{'type':'object'}}}}} | apiextensions.k8s.io/v1 | {'type':'object','x-kubernetes-preserve-unknown-fields':true}},'type':'object','x-kubernetes"
      })
  void writeTo_formerForm_isConverted(
      String key, String stored, String kind, String spec, String served, String converted)
      throws IOException {
    putKind(key + "/x", stored, kind, ",'spec':" + spec);

    ExtractedObjects result = write(extractor());

    assertThat(first(result)).contains("'" + served + "'", converted);
    assertThat(result.problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "podsecuritypolicies | policy/v1beta1 | 'spec':{} | does not serve",
        "validatingwebhookconfigurations | v1 | 'webhooks':[{'sideEffects':'Unknown'}] | sideEffects",
        "statefulsets | apps/v1 | 'spec':{'serviceName':'a.b'} | serviceName",
        "networkpolicies | v1 | 'spec':{'matchExpressions':[{'key':'k','values':['a b']}]} | label value",
        "apiextensions.k8s.io/customresourcedefinitions | v1 | 'spec':{'preserveUnknownFields':true,'versions':[{'schema':{'openAPIV3Schema':{'oneOf':[]}}}]} | structural"
      })
  void writeTo_refusedFormWithoutEquivalent_isAProblem(
      String key, String version, String fields, String problem) throws IOException {
    putKind(key + "/x", version, "Thing", "," + fields);

    assertThat(write(extractor()).problems()).singleElement().asString().contains(problem);
  }

  @ParameterizedTest
  @CsvSource({"v1beta2, assured", "v1beta3, nominal", "v1, nominal"})
  void writeTo_priorityLevel_getsTheVersionOfItsCluster(String version, String shares)
      throws IOException {
    put("apiregistration.k8s.io/apiservices/" + version + ".flowcontrol.apiserver.k8s.io", "", "");
    put(
        "prioritylevelconfigurations/x",
        protobuf(
            "flowcontrol.apiserver.k8s.io/v1beta1",
            "PriorityLevelConfiguration",
            named("x")
                .message(2, new ProtobufBytes().message(2, new ProtobufBytes().number(1, 7)))
                .done()));

    ExtractedObjects result = write(extractor());

    assertThat(first(result)).contains("/" + version + "'", shares + "ConcurrencyShares':7");
    assertThat(result.problems()).isEmpty();
  }

  @Test
  void writeTo_clusterIsTooOldForTheStableVersion_keepsTheBeta() throws IOException {
    putKind("cronjobs/a/x", "batch/v1beta1", "CronJob", "");
    put("apiregistration.k8s.io/apiservices/v1beta1.batch", "", "");
    assertThat(first(write(extractor()))).contains("'batch/v1beta1'");

    put("apiregistration.k8s.io/apiservices/v1.policy", "", "");
    assertThat(first(write(extractor()))).contains("'batch/v1'");
  }

  @ParameterizedTest
  @CsvSource({"3, true", "9, false"})
  void writeTo_emptyUnknownField_isFineOnlyIfItIsAFormerOne(int field, boolean complete)
      throws IOException {
    put(
        "networkpolicies/a/x",
        protobuf("networking.k8s.io/v1", "NetworkPolicy", named("x").text(field, "").done()));

    assertThat(write(extractor()).isComplete()).isEqualTo(complete);
  }

  @Test
  void commands_customResourceOfHelm_beginWithItsDefinitionAndEndWithItsManagers()
      throws IOException {
    defineMice("None", "");
    put("ex.io/mice/a/m", ",'managedFields':[{'manager':'helm','operation':'Apply'}]", "");
    Path earlier = Files.writeString(folder.resolve("a.finish.sh"), "earlier");

    ExtractedObjects result = extractor().namespaces("a").writeTo(folder.resolve("a.yaml"));

    assertThat(
            result.commands().stream()
                .map(line -> line.replace(folder + "/", "").replaceAll("extract-\\w{8}", "M")))
        .containsExactly(
            "kubectl create -f a.definitions.yaml --field-manager M || true",
            "kubectl wait -f a.definitions.yaml --for condition=Established",
            "kubectl create -f a.yaml --field-manager M || true",
            "kubectl get -f a.yaml -o name > /dev/null && sh a.finish-2.sh");
    assertThat(result.files().get(1)).content().contains("name: mice.ex.io");
    assertThat(result.files().get(2))
        .content()
        .contains("restore_managers 'mice.ex.io' 'a' 'm'", "\"helm\"");
    assertThat(earlier).hasContent("earlier");
  }

  @Test
  void toString_commandsThatAnOldKubectlRejects_namesTheVersionsAndAnotherWay() throws IOException {
    put("namespaces/a", "", "");
    put("serviceaccounts/a/default", "", ",'imagePullSecrets':[{'name':'mine'}]");

    assertThat(write(extractor()).toString())
        .containsIgnoringWhitespaces(
            "Needs: kubectl 1.20 and Kubernetes 1.18",
            "give 'kubectl create' no option but -f, and skip the script");
    assertThat(write(extractor().overwriteExisting()).toString())
        .containsIgnoringWhitespaces(
            "Needs: kubectl and Kubernetes 1.16", "'kubectl apply' no option but -f");
    assertThat(write(extractor().kinds("sa")).toString())
        .doesNotContain("Needs:", "--field-manager");
  }

  @Test
  void files_changedDefaultAccount_hasAScriptOnlyWithItsNamespace() throws IOException {
    put("namespaces/a", "", "");
    put("serviceaccounts/a/default", "", ",'imagePullSecrets':[{'name':'mine'}]");

    assertThat(write(extractor()).files().get(1))
        .content()
        .contains("restore_default 'serviceaccounts' 'a' 'default'", "mine");
    assertThat(write(extractor().kinds("sa")).files()).hasSize(1);
    assertThat(write(extractor().overwriteExisting()).files()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'size':1,'gone':1,'open':[{'kept':1}] | {'size':1,'open':[{'kept':1}]} | []",
        "'size':9 | {'size':9} | .spec.size breaks the rule 'maximum'",
        "'size':'s' | {'size':'s'} | rule 'type'",
        "'description':'d' | {'description':'d'} | requires .spec.size"
      })
  void writeTo_schemaHasChanged_prunesTheObjectOrNamesIt(
      String spec, String written, String problems) throws IOException {
    put(
        "apiextensions.k8s.io/customresourcedefinitions/mice.ex.io",
        "",
        """
        ,'spec':{'group':'ex.io','versions':[{'name':'v1','served':true,'schema':{'openAPIV3Schema':{'properties':{
          'spec':{'required':['size','color'],'properties':{
            'size':{'type':'integer','maximum':5},'color':{'default':'red'},'description':{},
            'open':{'x-kubernetes-preserve-unknown-fields':true,'items':{}}}}}}}}]}
        """);
    put("ex.io/mice/a/m", "", ",'spec':{" + spec + "}");

    ExtractedObjects result = write(extractor().kinds("mice"));

    assertThat(first(result)).endsWith("{'name':'m'},'spec':" + written + "}");
    assertThat(result.problems().toString()).contains(problems);
  }
}
