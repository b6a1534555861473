package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.plan.Claims;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Input;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Intent;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Remark;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.stored.PlanVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A plan's entries, stored and copied. Release f0631a38b wrote the plan with each kind of them, and
 * printed its screens. Those files are never made anew.
 */
class PlanEntriesTest {
  private static final Path STORED = Path.of("src/test/resources/io/clusterrecovery/f0631a38b");

  /** An entry of each kind that the release did not have. */
  private static final List<PlanEntry> LATER =
      List.of(
          new HazardEntry(Hazard.Kind.AVOIDABLE_LOSS, "m0", "It is newer.", "a setter", false),
          new PlanEntry.Lost(new LossEntry("keys", Loss.Effect.DISAPPEARS, 3, true, "3 keys")));

  private final String json = Files.readString(STORED.resolve("notes-plan.json"));
  private final RunbookPlan stored = Json.read(json, RunbookPlan.class);
  private final Plan plan = stored.plans().get(0);

  PlanEntriesTest() throws IOException {}

  @Test
  void read_releasedPlan_hasEachKindAndWritesTheSameJson() {
    assertThat(RunbookPlan.fromJson(json).plans().get(0).entries())
        .<Class<?>>map(Object::getClass)
        .containsAll(
            kindsOf(PlanEntry.class)
                .filter(kind -> LATER.stream().noneMatch(kind::isInstance))
                .toList());
    assertThat(plan.all(Remark.class))
        .map(Remark::text)
        .containsExactly("term 7", "The survivor's own data is at revision 17.");
    assertThat(stored.toJson())
        .isEqualTo(json.replace("\"version\":\"9\"", "\"version\":\"" + PlanVersion.OWN + "\""));
  }

  @Test
  void read_laterKinds_comeBackAsData() {
    Plan.Builder built = Plan.of("restore", "m0");
    LATER.forEach(built::add);

    assertThat(Json.read(Json.write(built.build()), Plan.class).entries()).isEqualTo(LATER);
  }

  private static Stream<Class<?>> kindsOf(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(PlanEntriesTest::kindsOf)
        : Stream.of(type);
  }

  @Test
  void screens_ofTheReleasedPlan_areTheSame() {
    assertThat(STORED.resolve("notes-plan.txt"))
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(stored.summary() + "\n\n" + stored + "\n\n" + stored.details());
  }

  @Test
  void note_inTheWordsOfAnyEntry_staysACallersNote() {
    List<String> notes = new ArrayList<>(plan.notes());
    notes.addAll(
        List.of(
            "old data of billing is in the archive",
            "entry as data: {}",
            "entry as data: {\"kind\":\"Remark\"}",
            "old data of a\t" + "9".repeat(30),
            "loss as data: none"));
    Plan.Builder own = Plan.of("stop billing", "billing");
    notes.forEach(own::note);
    Plan written = own.build();

    assertThat(written.notesForReaders()).isEqualTo(notes);
    assertThat(Claims.of(written)).isEqualTo(Claims.of(Plan.of("", "").build()));
    assertThat(Plan.fromJson(written.toJson())).isEqualTo(written);
  }

  @Test
  void toJson_textsWithTheWordsBetweenFields_comeBackWhole() {
    Plan written =
        Plan.of("tell", "ops")
            .add(new Input("approve 'a': b", "description: c", false))
            .add(new Intent("'a' will b", "c"))
            .add(new ShownAs("a\tb", "c"))
            .add(Task.about("a\tb\nc", "Look."))
            .build();

    assertThat(Plan.fromJson(written.toJson())).isEqualTo(written);
  }

  @Test
  void toBuilder_andACallersJackson_keepEachEntry() throws IOException {
    ObjectMapper own = new ObjectMapper();

    assertThat(plan.toBuilder().build()).isEqualTo(plan);
    assertThat(own.readValue(own.writeValueAsString(plan), Plan.class)).isEqualTo(plan);
  }

  @Test
  void build_entryOfACaller_isRefusedBeforeItIsStored() {
    Plan.Builder own = Plan.of("tell", "ops").add(new Plan.Entry() {});

    assertThatIllegalArgumentException().isThrownBy(own::build).withMessageContaining("note(");
  }
}
