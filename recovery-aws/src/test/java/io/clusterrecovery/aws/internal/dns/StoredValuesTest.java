package io.clusterrecovery.aws.internal.dns;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.Registration;
import io.clusterrecovery.aws.Target;
import io.clusterrecovery.aws.internal.balancer.GroupSeen;
import io.clusterrecovery.aws.internal.balancer.Seen;
import io.clusterrecovery.aws.internal.balancer.TargetsBefore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first release's journal values about DNS and load balancers are found and read. */
class StoredValuesTest {
  private static final List<RecordId> RECORDS =
      List.of(
          RecordId.plain("etcd-1.example.com", "A"), new RecordId("api.example.com", "A", "blue"));
  private static final String GROUP =
      "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/api/0123456789abcdef";

  @TempDir Path folder = Path.of("");

  @Test
  void resume_batchesOfTheFirstRelease_areKnownWithTheirEdits() throws IOException {
    resume(run -> {
      DnsBatches batches = new DnsBatches(run, "Z0123456789", RECORDS);

      DnsBatches.Batch batch = new DnsBatches.Batch("/change/C0123456789", 60);
      assertThat(batches.all()).containsExactly(batch);
      assertThat(batches.inSync(batch)).isTrue();
      assertThat(batches.staleUntil(batch))
          .isEqualTo(Instant.parse("2026-12-18T17:30:42.107867238Z"));
      assertThat(batches.edits()).extracting(DnsEdit::id).isEqualTo(RECORDS);
      DnsEdit routed = batches.edits().get(1);
      assertThat(DnsEdit.shown(routed.before())).isEqualTo("weighted 'blue' 10.0.1.11 (TTL 30 s)");
      assertThat(DnsEdit.shown(routed.after())).isEqualTo("weighted 'blue' 10.0.1.13 (TTL 30 s)");
      assertThat(RecordText.parse(RecordText.of(batches.edits()))).isEqualTo(batches.edits());
    });
  }

  @Test
  void resume_targetsThatTheFirstReleaseSaw_areThoseOfBefore() throws IOException {
    resume(run -> {
      GroupSeen now = Seen.emptyGroup(GROUP);
      assertThat(TargetsBefore.of(run, now).registered())
          .containsExactly(
              new Registration(new Target("10.0.1.10", 6443), "", true),
              new Registration(new Target("10.0.1.11", 6443), "all", false));
    });
  }

  private void resume(Consumer<RunContext> look) throws IOException {
    Path journal = folder.resolve("journal");
    try (InputStream stored =
        requireNonNull(getClass().getResourceAsStream("version-1/run.journal"))) {
      Files.copy(stored, journal);
    }
    Runbook.Builder book = Runbook.named("aws").journal(journal);
    book.step("correct the cloud", new Looking(look));
    assertThat(book.build().resume().orThrow().outcome()).isEqualTo(Outcome.DONE);
  }

  private record Looking(Consumer<RunContext> look) implements RecoveryStep<String> {
    @Override
    public String operation() {
      return "look";
    }

    @Override
    public Prepared<String> prepare(RunContext run) {
      look.accept(run);
      return new Prepared<>(Plan.of("look", "aws").build(), acting -> "looked");
    }
  }
}
