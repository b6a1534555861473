package io.clusterrecovery.etcd.internal.shared.risks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A state is written as objects between semicolons. Each has its resource, its name and, for some,
 * settings such as {@code policy=Retain}. A later object replaces an earlier one of its name.
 */
class RiskRulesTest {
  private static final String BOUND = "NAMESPACE a; VOLUME v claim=a/c; CLAIM a/c volume=v";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nothing has changed       |                             |                                             |
          Retain since              |                             | VOLUME v claim=a/c policy=Retain            | ERASED v
          Recycle, and Retain since | VOLUME v claim=a/c policy=Recycle | VOLUME v claim=a/c policy=Retain      | ERASED v
          Delete since              | VOLUME v claim=a/c policy=Retain |                                        |
          another claim             |                             | VOLUME v claim=a/d claimUid=2; CLAIM a/d uid=2 | ERASED v
          bound since               | VOLUME v                    |                                             | ERASED v
          erased since              |                             | -VOLUME v; -CLAIM a/c                       |
          disk under another name   | VOLUME v claim=a/c disk=d   | -VOLUME v; VOLUME w disk=d                  | ERASED v
          a disk that was shared    | VOLUME v claim=a/c disk=d; VOLUME w disk=d | VOLUME v claim=a/c disk=d; VOLUME w disk=d |
          claim rescued             | CLAIM a/c deleting          | VOLUME v claim=a/c claimUid=2; CLAIM a/c uid=2 | ERASED v, DELETED a/c
          claim still being deleted | CLAIM a/c deleting          | CLAIM a/c deleting                          |
          claim with a new disk     | CLAIM a/c deleting          | -VOLUME v; CLAIM a/c uid=2                  | DELETED a/c
          volume made anew          | VOLUME v claim=a/c deleting |                                             | ERASED v, DELETED v
          namespace alive since     | NAMESPACE a deleting        |                                             | ERASED v, DELETED a
          claim has left its owner  | CLAIM a/c owner=StatefulSet:s |                                           | ERASED v
          newer self is encrypted   |                             | VOLUME v encrypted=1                        | ERASED v
          encrypted and changed     | VOLUME v encrypted=1        | VOLUME v encrypted=2                        | UNREADABLE v
          encrypted and unchanged   | VOLUME v encrypted=1        | VOLUME v encrypted=1                        |
          content has Retain since  | SNAPSHOT_CONTENT s          | SNAPSHOT_CONTENT s policy=Retain            | ERASED s
          group has Retain since    | GROUP_SNAPSHOT_CONTENT s    | GROUP_SNAPSHOT_CONTENT s policy=Retain      | ERASED s
          attached since            | ATTACHMENT x                | ATTACHMENT x; ATTACHMENT y                  | ATTACHED y
          pod has moved             | POD a/p claim=c node=1      | POD a/q claim=c node=2                      | MOUNTED_TWICE a/p
          pod replaced on its node  | POD a/p claim=c node=1      | POD a/p claim=c node=1 uid=2                | MOUNTED_TWICE a/p
          pod has a neighbour       | POD a/p claim=c node=1      | POD a/p claim=c node=1; POD a/q claim=c node=1 |
          old pod had ended         | POD a/p claim=c node=1 phase=Failed | POD a/q claim=c node=2              |
          old pod was ending        | POD a/p claim=c node=1 deleting | POD a/q claim=c node=2                  |
          new pod is not scheduled  | POD a/p claim=c node=1      | POD a/q claim=c                             |
          new pod only reads        | POD a/p claim=c node=1      | POD a/q claim=c node=2 readOnly             |
          replicas share a disk     | VOLUME v claim=a/c mode=ReadWriteMany; POD a/p claim=c node=1 | POD a/q claim=c node=2 |
          successor on such a disk  | VOLUME v claim=a/c mode=ReadWriteMany; POD a/p claim=c node=1 | POD a/p claim=c node=2 uid=2 | MOUNTED_TWICE a/p
          Karpenter has launched    | NODE_POOL p; NODE_CLAIM m id=1 | NODE_CLAIM m id=1; NODE_CLAIM n id=2     | MACHINE n
          Karpenter was launching   | NODE_POOL p; NODE_CLAIM m   | NODE_CLAIM m id=1                           | MACHINE m
          Karpenter ends it anyway  | NODE_POOL p                 | NODE_CLAIM n id=2 deleting                  |
          autoscaler has launched   | AUTOSCALER_STATUS s/s; NODE m id=1 | NODE m id=2; NODE n id=3 master      | MACHINE m
          Gardener has launched     | MACHINE_CLASS g/c           | MACHINE g/m                                 | MACHINE g/m
          worker without either     |                             | NODE n id=2                                 |
          binding deleted           | CLUSTER_ROLE_BINDING b users=eve |                                        | ACCESS b
          subject removed           | ROLE_BINDING a/b users=al,eve | ROLE_BINDING a/b users=al                 | ACCESS a/b
          subject added             | ROLE_BINDING a/b users=al   | ROLE_BINDING a/b users=al,eve uid=2         |
          another role              | ROLE_BINDING a/b users=al   | ROLE_BINDING a/b users=al role=view         | ACCESS a/b
          whole namespace deleted   | NAMESPACE z; ROLE_BINDING z/b users=al; SERVICE_ACCOUNT z/s |             |
          account made anew         | SERVICE_ACCOUNT a/s         | SERVICE_ACCOUNT a/s uid=2                   | ACCESS a/s
          token deleted             | SECRET a/t type=kubernetes.io/service-account-token; SECRET a/other |     | ACCESS a/t
          encrypted token deleted   | SECRET a/ci-token-x encrypted=1; SECRET a/bootstrap-token-x encrypted=1 | | ACCESS a/ci-token-x
          """)
  void find_withANewerState(String what, String then, String now, String expected) {
    assertThat(found(state(then), Optional.of(state(now))))
        .isEqualTo(Objects.toString(expected, ""));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a volume in use        | POD a/p claim=c node=1; ATTACHMENT x                  |
          claim being deleted    | CLAIM a/c deleting                                    | ERASED v
          the same, with Retain  | CLAIM a/c deleting; VOLUME v claim=a/c policy=Retain  |
          claim without a disk   | CLAIM a/d deleting                                    |
          claim is gone          | -CLAIM a/c                                            | ERASED v
          claim is another       | CLAIM a/c uid=2                                       | ERASED v
          volume being deleted   | VOLUME v claim=a/c deleting                           | ERASED v
          namespace              | NAMESPACE a deleting                                  | ERASED v
          set that shrinks       | CLAIM a/c owner=Pod:p; POD a/p deleting               | ERASED v
          its pod is alive       | CLAIM a/c owner=Pod:p; POD a/p                        |
          ephemeral claim        | VOLUME v claim=a/p-x; CLAIM a/p-x owner=Pod:p         |
          encrypted              | VOLUME v encrypted=1                                  | UNREADABLE v
          Karpenter              | NODE_POOL p; NODE_POOL q                              | UNKNOWN_MACHINES p
          """)
  void find_withoutANewerState(String what, String then, String expected) {
    assertThat(found(state(then), Optional.empty())).isEqualTo(Objects.toString(expected, ""));
  }

  @Test
  void findRebindings_onlyIfTheOlderClaimIsGoing() {
    ClusterState now = state("VOLUME v claim=a/d claimUid=2");

    assertThat(RiskRules.findRebindings(state("CLAIM a/c deleting"), now))
        .singleElement()
        .satisfies(one -> assertThat(one.claim().name()).isEqualTo("a/d"));
    assertThat(RiskRules.findRebindings(state(BOUND), now)).isEmpty();
  }

  /** The rules get only the compared resources of a living etcd. */
  private static String found(ClusterState then, Optional<ClusterState> now) {
    Optional<ClusterState> read =
        now.map(all ->
            new ClusterState(
                RiskRules.compared(then).stream().flatMap(one -> all.all(one).stream()).toList()));
    return RiskRules.find(then, read).stream()
        .map(risk -> risk.type() + " " + risk.object().name())
        .collect(Collectors.joining(", "));
  }

  private static ClusterState state(String changes) {
    Map<ObjectRef, Item> items = new HashMap<>();
    for (String object : (changes == null ? BOUND : BOUND + "; " + changes).split("; ", -1)) {
      List<String> words = List.of(object.split(" ", -1));
      ObjectRef ref =
          new ObjectRef("/registry", Resource.valueOf(words.get(0).replace("-", "")), words.get(1));
      Map<String, String> settings = new HashMap<>();
      words.stream()
          .skip(2)
          .map(word -> word.split("=", 2))
          .forEach(pair -> settings.put(pair[0], pair[pair.length - 1]));
      items.put(ref, Item.of(ref, stored(settings).getBytes(UTF_8)));
      if (object.startsWith("-")) {
        items.remove(ref);
      }
    }
    return new ClusterState(items.values());
  }

  /** Has the fields of all resources, of which each reads its own. */
  private static String stored(Map<String, String> settings) {
    if (settings.containsKey("encrypted")) {
      return "k8s:enc:" + settings.get("encrypted");
    }
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata =
        object.putObject("metadata").put("uid", settings.getOrDefault("uid", "1"));
    String policy = settings.getOrDefault("policy", "Delete");
    ObjectNode spec =
        object
            .putObject("spec")
            .put("persistentVolumeReclaimPolicy", policy)
            .put("deletionPolicy", policy);
    ObjectNode status = object.putObject("status");
    settings.forEach((name, value) -> {
      switch (name) {
        case "deleting" -> metadata.put("deletionTimestamp", "2027-01-01T00:00:00Z");
        case "master" -> metadata.putObject("labels").put("node-role.kubernetes.io/master", "");
        case "owner" ->
            metadata
                .putArray("ownerReferences")
                .addObject()
                .put("kind", value.replaceFirst(":.*", ""))
                .put("name", value.replaceFirst(".*:", ""));
        case "claim" -> {
          spec.putObject("claimRef")
              .put("namespace", "a")
              .put("name", value.replace("a/", ""))
              .put("uid", settings.getOrDefault("claimUid", "1"));
          spec.putArray("volumes")
              .addObject()
              .putObject("persistentVolumeClaim")
              .put("claimName", value)
              .put("readOnly", settings.containsKey("readOnly"));
        }
        case "volume" -> spec.put("volumeName", value);
        case "disk" -> spec.putObject("csi").put("volumeHandle", value);
        case "mode" -> spec.putArray("accessModes").add(value);
        case "node" -> spec.put("nodeName", value);
        case "phase" -> status.put("phase", value);
        case "id" -> List.of(spec, status).forEach(part -> part.put("providerID", value));
        case "type" -> object.put("type", value);
        case "users" -> {
          object.putObject("roleRef").put("name", settings.getOrDefault("role", "admin"));
          Stream.of(value.split(",", -1))
              .forEach(user -> object.withArrayProperty("subjects").addObject().put("name", user));
        }
        default -> {}
      }
    });
    return object.toString();
  }
}
