package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.StepRef;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DnsResumeIT extends SimulatedZone {
  private static final Duration TTL = Duration.ofSeconds(60);

  @Override
  protected void configure(AwsSimulatorBuilder simulator) {
    simulator.ttl(TTL).record("etcd-1", "10.0.0.11");
  }

  @Test
  void resume_recordsAsWantedButPending_waitsForSyncAndForTheOldTtl() {
    aws.faults().holdPending(true);
    assertThatThrownBy(book().run()::orThrow).hasMessageContaining("PENDING");
    assertThatThrownBy(book().resume()::orThrow).hasMessageContaining("PENDING");

    aws.faults().holdPending(false);
    Duration start = clock.elapsed();
    Report report = book().resume().orThrow();

    assertThat(report.waits())
        .extracting(Report.Waited::name)
        .anyMatch(name -> name.endsWith("in sync"))
        .contains("DNS resolvers to drop the old answers from their caches");
    assertThat(clock.elapsed().minus(start)).isGreaterThanOrEqualTo(TTL);
    assertThat(book().resume().orThrow().waits()).isEmpty();
  }

  @Test
  void resume_resultHoldsWhatWasChangedBefore_soALaterStepCanUndoIt() {
    aws.faults().holdPending(true);
    assertThatThrownBy(undoing().run()::orThrow).hasMessageContaining("PENDING");
    assertThat(run().plan(updater()).changes()).isEmpty();

    aws.faults().holdPending(false);
    undoing().resume().orThrow();

    assertThat(run().plan(updater()).changes())
        .singleElement()
        .extracting(Change::from)
        .isEqualTo("10.0.0.11 (TTL 60 s)");
  }

  private Runbook book() {
    Runbook.Builder book = Runbook.named("dns").clock(clock).journal(dir.resolve("journal"));
    book.step("correct DNS", updater());
    return book.build();
  }

  private Runbook undoing() {
    Runbook.Builder book = Runbook.named("dns").clock(clock).journal(dir.resolve("journal"));
    StepRef<DnsResult> corrected = book.step("correct DNS", updater());
    book.step("put it back", results -> updater().undoing(results.get(corrected)));
    return book.build();
  }

  private DnsUpdater updater() {
    return inZone()
        .record("etcd-1", "10.0.1.13")
        .lost("10.0.0.11")
        .syncLimit(Duration.ofSeconds(30))
        .build();
  }
}
