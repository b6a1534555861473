package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.spy;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.testkit.FakeClock;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.ChangeResourceRecordSetsRequest;
import software.amazon.awssdk.services.route53.model.ChangeResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.InvalidChangeBatchException;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/** Somebody else changes a record between the SDK's read and its write. */
class DnsRaceTest {
  private static final ResourceRecordSet THEIRS = record("10.0.0.9");

  private final FakeRoute53 route53 = spy(new FakeRoute53());
  private int requests;

  @Test
  void update_recordChangesBeforeTheRequest_isNotOverwritten() {
    assertTheirsStays(batch -> {
      route53.records.set(0, THEIRS);
      apply(batch);
    });
  }

  @Test
  void update_requestIsLostAndTheRecordChanges_isNotSentAgain() {
    assertTheirsStays(batch -> {
      route53.records.set(0, THEIRS);
      throw connectionLost();
    });

    assertThat(requests).isEqualTo(1);
  }

  @Test
  void update_answerIsLostAndTheRecordChangesBeforeTheConfirmation_isNotOverwritten() {
    assertTheirsStays(batch -> {
      if (requests == 1) {
        apply(batch);
        throw connectionLost();
      }
      route53.records.set(0, THEIRS);
      apply(batch);
    });
  }

  private void assertTheirsStays(Consumer<List<Change>> server) {
    route53.records.add(record("10.0.0.1"));
    doAnswer(
            call -> {
              requests++;
              server.accept(
                  call.<ChangeResourceRecordSetsRequest>getArgument(0).changeBatch().changes());
              return ChangeResourceRecordSetsResponse.builder().changeInfo(c -> c.id("C1")).build();
            })
        .when(route53)
        .changeResourceRecordSets(any(ChangeResourceRecordSetsRequest.class));
    DnsUpdater updater =
        DnsUpdater.on(route53).zone("Z1").record("etcd-1", "10.0.0.2").lost("10.0.0.1").build();
    RunContext run = RunContext.builder().clock(new FakeClock()).build();

    assertThatThrownBy(() -> run.carryOut(updater)).isInstanceOf(StepFailedException.class);

    assertThat(route53.records).containsExactly(THEIRS);
  }

  /** Route 53 deletes a record only if the request has its present values. */
  private void apply(List<Change> batch) {
    for (Change change : batch) {
      if (change.action() != ChangeAction.DELETE) {
        route53.records.set(0, change.resourceRecordSet());
      } else if (!route53.records.contains(change.resourceRecordSet())) {
        throw InvalidChangeBatchException.builder().message("the values do not match").build();
      }
    }
  }

  private static SdkClientException connectionLost() {
    return SdkClientException.create("cut", new IOException("connection reset"));
  }

  private static ResourceRecordSet record(String address) {
    return ZoneSetup.set("etcd-1.lab.test", "A", address).build();
  }
}
