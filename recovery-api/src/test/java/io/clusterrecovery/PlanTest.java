package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.shared.plan.PlanEntry;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanTest {
  private static final Change UNDOABLE = Change.of("dns", "point the record", "api.é", "a", "b");

  private static Plan.Builder some() {
    return Plan.of("restore quorum", "master-0")
        .fact("members", "3")
        .change(UNDOABLE)
        .change(TestStep.FIRST.withoutUndo())
        .forced("acceptSnapshotWithoutChecksum");
  }

  @Test
  void equals_sameWorld_isEqual() {
    assertThat(some().build()).isEqualTo(some().build()).hasSameHashCodeAs(some().build());
    assertThat(some().fact("more", "").build()).isNotEqualTo(some().build());
  }

  @Test
  void fromJson_whatToJsonGave_isEqual() {
    Plan plan = some().note("term 7").build();
    assertThat(Plan.fromJson(plan.toJson())).isEqualTo(plan);
    Plan refusing = some().refuse(Code.DISK_FULL, "No room.", "Make room.").build();
    assertThat(Plan.fromJson(refusing.toJson())).isEqualTo(refusing);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "[]", "{}", "{\"operation\":\"x\"}", "plan"})
  void fromJson_noPlan_throwsIllegalArgument(String text) {
    assertThatThrownBy(() -> Plan.fromJson(text)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void fingerprint_factsChangesRefusalsAndForced_count() {
    List<Plan> different =
        List.of(
            some().build(),
            some().fact("leader", "none").build(),
            some().change(TestStep.SECOND).build(),
            some().refuse(Code.DISK_FULL, "No room.", "Make room.").build(),
            some().forced("more").build(),
            Plan.of("restore quorum", "master-1").build());
    assertThat(different.stream().map(Plan::fingerprint)).doesNotHaveDuplicates();
  }

  @Test
  void build_withRefusals_holdsNoChanges() {
    Plan plan = some().refuse(Code.DISK_FULL, "No room.", "Make room.").build();
    assertThat(plan.changes()).isEmpty();
    assertThat(plan.satisfied()).isFalse();
  }

  @Test
  void toString_withWarnings_endsWithThem() {
    Plan plan = some().vouched("master-1 is off").warn("Nobody has confirmed it.").build();
    assertThat(plan.toString())
        .startsWith("Plan: ")
        .endsWith("\nWARNING: Nobody has confirmed it.")
        .containsOnlyOnce("Nobody has confirmed it.");
    assertThat(plan.details()).contains("you vouch that: master-1 is off");
    assertThat(plan.warnings()).containsExactly("Nobody has confirmed it.");
    assertThat(plan.vouched()).containsExactly("master-1 is off");
    RunbookPlan book =
        new RunbookPlan("recovery", List.of(new RunbookPlan.Ahead("restore", plan, List.of())));
    assertThat(book.toString())
        .startsWith("Runbook")
        .endsWith("\nWARNING: Nobody has confirmed it.")
        .containsOnlyOnce("Nobody has confirmed it.");
  }

  @Test
  void addAll_anotherPlan_addsAllOfIt() {
    Plan plan = some().forced("more").warn("Careful.").note("term 7").build();
    assertThat(plan.toBuilder().build()).isEqualTo(plan);
  }

  @Test
  void satisfied_nothingToDo_isTrue() {
    assertThat(Plan.of("test", "host-1").fact("members", "3").build().satisfied()).isTrue();
    assertThat(some().build().satisfied()).isFalse();
  }

  @Test
  void build_thenMoreAdded_leavesThePlanAsItWas() {
    Plan.Builder builder = some();
    Plan plan = builder.build();
    builder.fact("later", "yes");
    assertThat(plan).isEqualTo(some().build());
  }

  @Test
  void toString_withChanges_saysWhatCountsInLinesOf80Columns() {
    Plan.Builder plan = some().note("term 7").fact("quorum", "2 of 3 voters lost, quorum is 2");
    assertThat(plan.build().toString()).as("unless it restores").doesNotContain("problem");
    plan.add(new PlanEntry.Restores("own data"));
    plan.takes("about 30 s").fact("would be lost", "deployments: 12 created");
    for (int i = 0; i < 12; i++) {
      plan.fact("would be lost", "created deployments default/shop-" + i);
    }

    String text = plan.build().toString();

    assertThat(text.lines()).allMatch(line -> line.length() <= 80);
    assertThat(text)
        .startsWith(
            """
            Plan: restore quorum, master-0
              problem  2 of 3 voters lost, quorum is 2
              lost     deployments: 12 will disappear
                       such as deployments default/shop-0, deployments default/shop-1,
                       deployments default/shop-2
            """)
        .endsWith(
            String.join(
                "\n",
                "  no undo  stop etcd on host-1",
                "  forced   acceptSnapshotWithoutChecksum",
                "  takes    about 30 s",
                "  - point the record api.é to b",
                "  - stop etcd on host-1"));
  }

  @Test
  void details_withChanges_isATableOfEverything() {
    Plan plan = some().note("term 7").build();
    assertThat(plan.details().lines())
        .containsExactly(
            "Plan: restore quorum, master-0 (fingerprint " + plan.fingerprint() + ")",
            "  found   members: 3",
            "  forced  acceptSnapshotWithoutChecksum",
            "  note    term 7",
            "  what              on      from     to       undo",
            "  point the record  api.é   a        b        yes",
            "  stop etcd         host-1  running  stopped  no");
  }

  @Test
  void toString_refused_saysWhyAndWhatToDo() {
    assertThat(some().refuse(Code.DISK_FULL, "No room.", "Make room.").build().toString())
        .endsWith("\nREFUSED: DISK_FULL: No room. Next: Make room.")
        .contains("Nothing will be changed.");
  }

  @Test
  void toString_satisfied_saysSo() {
    assertThat(Plan.of("test", "host-1").build()).asString().contains("nothing to change");
  }
}
