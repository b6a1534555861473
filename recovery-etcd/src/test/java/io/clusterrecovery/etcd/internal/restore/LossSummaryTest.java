package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.ObjectChange;
import io.clusterrecovery.etcd.ObjectChange.What;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossSummaryTest {
  private static final String FORGOTTEN = "More objects may have been deleted";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | no objects
          CREATED leases a/b, CHANGED nodes n, CHANGED keys compact_rev_key, CREATED configmaps a/kube-root-ca.crt \
              | only events, leases and heartbeats
          CREATED nodes n | nodes: 1 created; created nodes n
          CREATED secrets a/s, CHANGED secrets a/t, DELETED secrets a/u \
              | secrets: 1 created, 1 changed, 1 deleted; created secrets a/s; deleted secrets a/u; changed secrets a/t
          CREATED pods a/p, CREATED widgets.example.com a/w, CHANGED deployments a/d \
              | deployments: 1 changed; pods: 1 created; widgets.example.com: 1 created; created pods a/p; created widgets.example.com a/w; changed deployments a/d
          """)
  void tell_objects_givesTheMostTellingFirst(String objects, String lines) {
    Plan plan = plan(new LossSummary(objects(objects), true, true));

    assertThat(plan.facts()).extracting(Fact::name).containsOnly("would be lost");
    assertThat(plan.facts()).extracting(Fact::value).containsExactly(lines.split("; "));
  }

  @Test
  void tell_manyKinds_countsTheRestAndNamesFive() {
    List<ObjectChange> objects =
        objects(
            "CREATED a x, CREATED b x, CREATED c x, CREATED d x, CREATED e x, CREATED f x, CREATED g x, CREATED h x, CREATED h y");

    assertThat(plan(new LossSummary(objects, true, true)).facts())
        .hasSize(6 + 1 + 5)
        .contains(new Fact("would be lost", "2 other kinds: 3 objects"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | true  | pods: 1 created, 1 deleted
          true  | false | pods: 1 created, at least 1 deleted
          false | true  | pods: at least 1 created, at least 1 deleted
          """)
  void tell_notAllKnown_saysAtLeast(boolean whole, boolean deletions, String line) {
    List<ObjectChange> objects = objects("CREATED pods a/p, DELETED pods a/q, CREATED events a/e");

    Plan plan = plan(new LossSummary(objects, whole, deletions));

    assertThat(plan.facts()).extracting(Fact::value).contains(line);
    assertThat(plan.notes().stream().anyMatch(note -> note.startsWith(FORGOTTEN)))
        .isEqualTo(!deletions);
    assertThat(plan.notes().stream().anyMatch(note -> note.contains("namingLoss()")))
        .isEqualTo(!whole);
    assertThat(plan.notes())
        .anyMatch(note -> note.endsWith(whole ? "listed: 1." : "listed: at least 1."));
  }

  /** Kubernetes accepts control characters in the names of some objects, such as roles. */
  @Test
  void tell_nameThatClearsTheScreen_isTrueInThePlanAndEscapedInItsText() {
    ObjectChange role = new ObjectChange("roles", "a/\u001b[2Jfine", What.CREATED);

    Plan plan = plan(new LossSummary(List.of(role), true, true));

    assertThat(plan.facts()).extracting(Fact::value).contains("created roles a/\u001b[2Jfine");
    assertThat(List.of(plan.toString(), plan.details(), role.toString()))
        .allSatisfy(text -> assertThat(text).contains("a/\\u001B[2Jfine").doesNotContain("\u001b"));
  }

  private static Plan plan(LossSummary summary) {
    Plan.Builder plan = Plan.of("restore", "m0");
    summary.tell(plan);
    return plan.build();
  }

  private static List<ObjectChange> objects(String listed) {
    return Arrays.stream(listed.split(","))
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .map(text -> text.split(" "))
        .map(words -> new ObjectChange(words[1], words[2], What.valueOf(words[0])))
        .toList();
  }
}
