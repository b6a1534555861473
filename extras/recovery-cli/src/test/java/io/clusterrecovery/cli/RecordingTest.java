package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.Change;
import io.clusterrecovery.Decision;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.testkit.FakeDns;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordingTest {
  @Test
  void asking_personAtATerminal_isNotSaidToHaveConfirmedOrdinaryChanges() {
    RecoveryStep<?> step =
        FakeDns.zone("test").pointing(List.of(new AddressRecord("etcd-1", "10.0.0.4")));
    Runbook.Builder book = Runbook.named("book").listener(EventListener.NONE);
    book.step("DNS", step);

    Report report =
        new Recording(new Output(), new PlanDetail(), true, false).asking(book).build().run();

    assertThat(report.steps().get(0).changes()).map(Change::id).containsExactly("dns/etcd-1.test");
    assertThat(report.decisions())
        .extracting(Decision::kind)
        .containsExactly(Decision.Kind.STARTED);
  }
}
