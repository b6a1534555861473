package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code since} does for disks and machines. {@code DisksSurviveIT} runs such a script. */
class ExtractRisksTest extends ExtractFixture {
  private static final String DELETING = ",'deletionTimestamp':'2027-01-01T00:00:00Z'";
  private static final String CLAIM = ",'spec':{'volumeName':'v'}";

  @Test
  void since_claimWasRescued_protectsBeforeItDeletes() throws IOException {
    ExtractedObjects result = write(rescued());

    assertThat(names(result)).contains("db", "csi-new");
    assertThat(result.commands().getFirst()).matches("sh .*finish.sh first");
    assertThat(result.commands().get(2))
        .as("whether all objects exist or not")
        .matches("sh .*finish.sh corrections");
    assertThat(calls(result))
        .containsSubsequence(
            "retain persistentvolumes v persistentVolumeReclaimPolicy",
            "stop_if_failed",
            "end_claim a db old",
            "remove_pod a db-0 old w1 ");
    assertThat(calls(result)).anyMatch(call -> call.startsWith("rebind v old "));
    assertThat(String.join("\n", result.notes()))
        .contains("sets Retain", "claim a/db", "csi-new (volume v on w2)")
        .doesNotContain("only with");
  }

  @Test
  void since_selectionWithoutStorage_stillProtectsAndTouchesNoClaim() throws IOException {
    ExtractedObjects result = write(rescued().kinds("pods"));

    assertThat(calls(result))
        .anyMatch(call -> call.startsWith("retain "))
        .noneMatch(call -> call.startsWith("end_claim ") || call.startsWith("rebind "));
    assertThat(result.notes()).anyMatch(note -> note.contains("omits disks that were attached"));
  }

  @Test
  void since_otherObjectWasBeingDeleted_isADifference() throws IOException {
    put("configmaps/a/c", DELETING, "");
    Path older = snapshot();
    put("configmaps/a/c", "", "");

    ExtractedObjects result = write(extractor().since(older));

    assertThat(names(result)).containsExactly("c");
    assertThat(result.notes()).anyMatch(note -> note.contains("is deleting configmaps a/c"));
  }

  @Test
  void since_customResources_onlyANewOneGetsItsStatus() throws IOException {
    defineMice("None", "'status':{}");
    putKind("ex.io/mice/a/old", "ex.io/v3", "Mouse", ",'status':{'id':1}");
    Path older = snapshot();
    putKind("ex.io/mice/a/old", "ex.io/v3", "Mouse", ",'status':{'id':2}");
    putKind("ex.io/mice/a/new", "ex.io/v3", "Mouse", ",'status':{'id':3}");

    ExtractedObjects result = write(extractor().since(older));

    assertThat(calls(result))
        .filteredOn(call -> call.contains("status"))
        .containsExactly("restore_status mice.ex.io a new {\"status\":{\"id\":3}}");
    assertThat(result.notes()).noneMatch(note -> note.contains("without their status"));
  }

  private ObjectExtractor rescued() throws IOException {
    putVolumeAndPod("old", "w1");
    put("persistentvolumeclaims/a/db", ",'uid':'old'" + DELETING, CLAIM);
    Path older = snapshot();
    putVolumeAndPod("new", "w2");
    put("persistentvolumeclaims/a/db", ",'uid':'new'", CLAIM);
    put(
        "volumeattachments/csi-new",
        "",
        ",'spec':{'nodeName':'w2','source':{'persistentVolumeName':'v'}}");
    return extractor().since(older);
  }

  private void putVolumeAndPod(String uid, String node) {
    put(
        "persistentvolumes/v",
        "",
        ",'spec':{'persistentVolumeReclaimPolicy':'Delete','claimRef':{'namespace':'a','name':'db','uid':'%s'}}"
            .formatted(uid));
    put(
        "pods/a/db-0",
        ",'uid':'%s'".formatted(uid),
        ",'spec':{'nodeName':'%s','volumes':[{'persistentVolumeClaim':{'claimName':'db'}}]}"
            .formatted(node));
  }

  private static List<String> calls(ExtractedObjects result) throws IOException {
    return Files.readAllLines(result.files().getLast()).stream()
        .dropWhile(line -> !line.startsWith("manager="))
        .map(line -> line.replace("'", ""))
        .toList();
  }
}
