package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.KubeadmJoin;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A new master becomes like an old one that has encryption, an audit log, kube-vip and another data
 * folder.
 */
class JoinModelTest {
  private static final String ENC = "/etc/kubernetes/enc/enc.yaml";
  private static final String PKI = "/etc/kubernetes/pki/";
  private static final String PATCHES = KubeadmJob.FOLDER + "/patches/";
  private static final String API =
      """
      kind: Pod
      spec:
        containers:
        - name: kube-apiserver
          command: [kube-apiserver, --advertise-address=10.0.0.1, --secure-port=8443,
            --encryption-provider-config=/enc/enc.yaml, --audit-log-path=/enc/audit.json]
          volumeMounts: [{name: enc, mountPath: /enc}, {name: pki, mountPath: /etc/kubernetes/pki}]
        volumes:
        - {name: enc, hostPath: {path: /etc/kubernetes/enc}}
        - {name: pki, hostPath: {path: /etc/kubernetes/pki}}
      """;
  private static final String ETCD =
      """
      kind: Pod
      spec:
        containers:
        - name: etcd
          command: [etcd, --name, one, --data-dir=/data, --quota-backend-bytes=8589934592, --force-new-cluster,
            '--initial-advertise-peer-urls=https://10.0.0.1:2380', '--listen-peer-urls=https://10.0.0.1:2380']
          volumeMounts: [{name: data, mountPath: /data}]
        volumes: [{name: data, hostPath: {path: /var/lib/disk}}]
      """;

  private final Map<String, String> oldFiles = new HashMap<>();
  private final Map<String, String> newFiles = new HashMap<>();
  private String ownPatches = "";
  private final RemoteHost old = host("one", oldFiles);
  private final JoiningMember member =
      new JoiningMember(
          "two",
          URI.create("https://10.0.0.2:2380"),
          host("two", newFiles),
          MemberStarter.Stage.NEW,
          "c",
          List.of());

  JoinModelTest() {
    oldFiles.put("/etc/kubernetes/manifests/etcd.yaml", ETCD);
    oldFiles.put("/etc/kubernetes/manifests/kube-apiserver.yaml", API);
    oldFiles.put(
        "/etc/kubernetes/manifests/kube-vip.yaml",
        "{kind: Pod, spec: {containers: [{name: vip}]}}");
    oldFiles.put(ENC, "secret: a");
    oldFiles.put("/etc/kubernetes/enc/audit-2026-01-01T00-00-00.000.json", "");
    Stream.concat(MasterSetUp.IDENTITY.stream(), Stream.of("apiserver.key", "oidc.crt"))
        .forEach(name -> oldFiles.put(PKI + name, "of one"));
  }

  @Test
  void describeSetUp_editedMaster_listsCopiesAndTasks() {
    Plan plan = plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.warnings())
        .singleElement()
        .asString()
        .endsWith(": " + ENC + ", " + PKI + "oidc.crt.");
    assertThat(plan.remaining().toString())
        .contains("kube-vip", "--cloud-provider")
        .doesNotContain("--node-ip");
  }

  @ParameterizedTest
  @CsvSource({"'secret: b', true", "'{secret: a} # the same', false"})
  void describeSetUp_hostHasAnEncryptionConfiguration_isRefusedIfThatDiffers(
      String text, boolean refused) {
    newFiles.put(ENC, text);

    assertThat(plan().refusals())
        .extracting(Refusal::code)
        .isEqualTo(refused ? List.of(Code.ENCRYPTION_KEY_MISSING) : List.of());
  }

  @Test
  void describeSetUp_externalAuthority_needsItsCertificatesAndKeepsThemInAReset() {
    oldFiles.remove(PKI + "front-proxy-ca.key");
    assertThat(plan().refusals()).singleElement().asString().contains("front-proxy-client.crt");

    Stream.of("crt", "key").forEach(part -> newFiles.put(PKI + "front-proxy-client." + part, ""));

    assertThat(plan().refusals()).isEmpty();
    assertThat(new JoinModel(old).findIrreplaceable(member.host()))
        .contains(PKI + "front-proxy-client.key")
        .doesNotContain(PKI + "apiserver.key");
  }

  @Test
  void setUp_nothingGiven_takesAllFromTheOldMaster() {
    JsonNode join = setUp("");

    assertThat(join.toString())
        .contains(
            "\"bindPort\":8443",
            "\"taints\":[]",
            "\"etcdAPICall\":\"1200000ms\"",
            "{\"name\":\"node-ip\",\"value\":\"10.0.0.2\"}");
    assertThat(newFiles)
        .containsEntry(ENC, "secret: a")
        .doesNotContainKeys(PKI + "apiserver.key", PKI + "ca.key");
    assertThat(newFiles.get(PATCHES + "kube-apiserver!+merge.json"))
        .contains("--encryption-provider-config", "=10.0.0.2");
    assertThat(newFiles.get(PATCHES + "etcd!+merge.json"))
        .contains(
            "--name=two", "--initial-cluster=a,b", "state=existing", "8589934592", "/var/lib/disk")
        .doesNotContain("\"one\"", "10.0.0.1", "force-new");
  }

  @Test
  void setUp_usersSettingsAndFiles_win() {
    newFiles.put(PKI + "oidc.crt", "placed");

    JsonNode join =
        setUp(
            "controlPlane: {localAPIEndpoint: {bindPort: 7443}}, timeouts: {etcdAPICall: 1h}, nodeRegistration: {taints: [{key: mine}]}");

    assertThat(join.toString()).contains("7443", "1h", "mine");
    assertThat(newFiles).containsEntry(PKI + "oidc.crt", "placed");
    assertThat(newFiles.get(PATCHES + "kube-apiserver!+merge.json")).contains("--secure-port=7443");
  }

  @Test
  void setUp_usersPatchOfTheApiServer_cannotDropTheEncryption() {
    ownPatches = "kube-apiserver0+json.yaml";

    setUp("patches: {directory: /mine}");

    assertThat(newFiles).doesNotContainKey(PATCHES + "kube-apiserver!+merge.json");
    assertThat(newFiles.get(PATCHES + "kube-apiserver~+json.json"))
        .contains("--encryption-provider-config=/enc/enc.yaml");
    assertThat(newFiles.get(PATCHES + "kube-apiserver~+strategic.json"))
        .contains("/etc/kubernetes/enc")
        .doesNotContain("pki");
  }

  @Test
  void readQuota_editedManifest_isThatOfTheOldMaster() {
    assertThat(new JoinModel(old).readQuota().map(DatabaseQuota::bytes)).contains(8L << 30);
  }

  private Plan plan() {
    Plan.Builder plan = Plan.of("join", "two");
    KubeadmJoin.configuredBy(any -> Secret.of("")).like(old).describeSetUp(List.of(member), plan);
    return plan.build();
  }

  private JsonNode setUp(String given) {
    JoinModel model = new JoinModel(old);
    return JoinConfigurationRules.configuration(
            model.setUp(
                member,
                Secret.of(
                    "{apiVersion: kubeadm.k8s.io/v1beta4, kind: JoinConfiguration, %s}"
                        .formatted(given)),
                List.of("a", "b"),
                RestorePaths.of(model.readDataDirectory().orElseThrow(), "/run-folder", true),
                Optional.of(Duration.ofMinutes(20)),
                RunContext.standalone()))
        .orElseThrow();
  }

  private RemoteHost host(String name, Map<String, String> files) {
    RemoteHost host = mock(RemoteHost.class);
    when(host.name()).thenReturn(name);
    when(host.read(any()))
        .thenAnswer(call ->
            Optional.ofNullable(files.get(call.<String>getArgument(0)))
                .map(text -> text.getBytes(UTF_8)));
    when(host.run(any()))
        .thenAnswer(
            call -> new CommandResult(0, answer(call.getArgument(0), files), "", Duration.ZERO));
    return host;
  }

  private String answer(Command command, Map<String, String> files) {
    List<String> arguments = command.arguments().stream().skip(4).toList();
    return switch (HostScripts.nameOf(command)) {
      case "inventory.sh" -> new PrintedInventory(any -> "", files).print(arguments);
      case "list-set-up.sh" ->
          files.keySet().stream()
                  .map("entry=8180 0:0 9 %s\n"::formatted)
                  .collect(Collectors.joining())
              + "joined=A=\"--node-ip=10.0.0.1 --cloud-provider=external\"\nlooked=yes";
      case "own-patches.sh" -> ownPatches;
      case "install-file.sh", "write-file.sh" -> {
        files.put(arguments.get(0), new String(requireNonNull(command.stdin()).reveal(), UTF_8));
        yield "";
      }
      default ->
          arguments.contains("/api/v1/nodes/one")
              ? "{\"spec\": {\"taints\": [{\"key\": \"node.kubernetes.io/not-ready\"}]}}"
              : "";
    };
  }
}
