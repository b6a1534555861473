package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdCallException.Kind;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/**
 * The behaviour of etcd that a recovery relies on. The model and a real etcd pass the same tests.
 */
@NullUnmarked
abstract class EtcdContract {
  private static final int PATIENCE = 200;

  /** A test that may throw anything. */
  interface Body {
    void run(EtcdUnderTest etcd) throws Exception;
  }

  /** Runs a test on etcds of one kind. */
  abstract void with(Body test) throws Exception;

  @Test
  void cluster_withAllMembers_agrees() throws Exception {
    with(etcd -> {
      etcd.found("a", "b", "c");
      awaitReads(etcd, "a");

      EndpointStatus before = ask(etcd, "a", EtcdClient::status);
      use(etcd, "a", client -> client.writeTest("io.clusterrecovery/test"));
      EndpointStatus after = ask(etcd, "a", EtcdClient::status);

      assertThat(after.revision()).isEqualTo(before.revision() + 2);
      assertThat(after.raftIndex()).isGreaterThan(before.raftIndex());
      assertThat(after.seesLeader()).isTrue();
      assertThat(members(etcd, "b"))
          .hasSize(3)
          .allMatch(m -> m.started() && m.votes())
          .anyMatch(m -> m.id().equals(after.memberId()) && m.name().equals("a"));
    });
  }

  @Test
  void member_ofAClusterWithoutQuorum_answersWhatItKnowsAlone() throws Exception {
    with(etcd -> {
      etcd.found("a", "b", "c");
      awaitReads(etcd, "a");
      etcd.kill("b");
      awaitReads(etcd, "a");
      etcd.kill("c");
      await(etcd, () -> !ask(etcd, "a", EtcdClient::status).seesLeader());

      assertThat(kindOf(etcd, "a", EtcdClient::linearizableRead)).isEqualTo(Kind.NO_ANSWER);
      assertThat(members(etcd, "a")).hasSize(3);

      etcd.kill("a");
      etcd.start("a");
      etcd.pause();
      assertThat(kindOf(etcd, "a", EtcdClient::status)).isEqualTo(Kind.NO_ANSWER);

      etcd.start("b");
      awaitReads(etcd, "a");
    });
  }

  @Test
  void learner_untilItIsInSync_cannotVote() throws Exception {
    with(etcd -> {
      etcd.found("a");
      awaitReads(etcd, "a");
      String id = added(etcd, "a", "b", Role.LEARNER);

      assertThat(members(etcd, "a")).anyMatch(m -> m.id().equals(id) && !m.started());
      assertThat(refusal(etcd, "a", client -> client.add(etcd.peerUrl("c"), Role.LEARNER)))
          .contains("too many learner members");
      assertThat(refusal(etcd, "a", client -> client.promote(id))).contains("in sync");

      etcd.join("b", List.of("a=" + etcd.peerUrl("a"), "b=" + etcd.peerUrl("b")));
      await(etcd, () -> succeeds(etcd, "a", client -> client.promote(id)));
      assertThat(members(etcd, "a")).hasSize(2).allMatch(m -> m.votes() && m.started());
    });
  }

  @Test
  void change_thatCouldLoseQuorum_isRefused() throws Exception {
    with(etcd -> {
      etcd.found("a", "b", "c");
      awaitReads(etcd, "a");
      String dead = member(etcd, "c").id();
      etcd.kill("c");
      awaitReads(etcd, "a");

      assertThat(refusal(etcd, "a", client -> client.add(etcd.peerUrl("d"), Role.VOTER)))
          .contains("unhealthy cluster");
      assertThat(refusal(etcd, "a", client -> client.remove(member(etcd, "b").id())))
          .contains("unhealthy cluster");

      await(etcd, () -> succeeds(etcd, "a", client -> client.remove(dead)));
      assertThat(members(etcd, "a")).hasSize(2);
      etcd.start("c");
      etcd.pause();
      assertThat(members(etcd, "a")).hasSize(2);
      assertThat(kindOf(etcd, "c", EtcdClient::linearizableRead)).isEqualTo(Kind.NO_ANSWER);
    });
  }

  @Test
  void restoredSnapshot_isAnotherClusterOfOneMember() throws Exception {
    with(etcd -> {
      etcd.found("a", "b", "c");
      awaitReads(etcd, "a");
      use(etcd, "a", client -> client.writeTest("io.clusterrecovery/test"));
      EndpointStatus before = ask(etcd, "a", EtcdClient::status);
      etcd.save("a");
      etcd.kill("a");
      etcd.kill("b");
      etcd.kill("c");

      etcd.restore("a", 1000);
      awaitReads(etcd, "a");

      EndpointStatus after = ask(etcd, "a", EtcdClient::status);
      assertThat(after.clusterId()).isNotEqualTo(before.clusterId());
      assertThat(after.revision()).isGreaterThanOrEqualTo(before.revision() + 1000);
      assertThat(members(etcd, "a")).singleElement().matches(m -> m.name().equals("a"));
    });
  }

  @Test
  void forcedCluster_keepsItsIdAndItsData() throws Exception {
    with(etcd -> {
      etcd.found("a", "b", "c");
      awaitReads(etcd, "a");
      EndpointStatus before = ask(etcd, "a", EtcdClient::status);
      etcd.kill("a");
      etcd.kill("b");
      etcd.kill("c");

      etcd.forceNewCluster("a");
      awaitReads(etcd, "a");

      EndpointStatus after = ask(etcd, "a", EtcdClient::status);
      assertThat(after.clusterId()).isEqualTo(before.clusterId());
      assertThat(after.memberId()).isEqualTo(before.memberId());
      assertThat(after.revision()).isEqualTo(before.revision());
      assertThat(members(etcd, "a")).hasSize(1);
    });
  }

  private static String refusal(EtcdUnderTest etcd, String at, Consumer<EtcdClient> call) {
    EtcdCallException refused =
        catchThrowableOfType(EtcdCallException.class, () -> use(etcd, at, call));
    assertThat(refused.kind()).isEqualTo(Kind.REFUSED);
    return refused.getMessage();
  }

  private static String added(EtcdUnderTest etcd, String at, String name, Role role) {
    String[] id = new String[1];
    await(etcd, () -> succeeds(etcd, at, client -> id[0] = client.add(etcd.peerUrl(name), role)));
    return id[0];
  }

  private static EtcdMember member(EtcdUnderTest etcd, String name) {
    return members(etcd, "a").stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
  }

  private static List<EtcdMember> members(EtcdUnderTest etcd, String at) {
    return ask(etcd, at, EtcdClient::members);
  }

  private static Kind kindOf(EtcdUnderTest etcd, String at, Consumer<EtcdClient> call) {
    return catchThrowableOfType(EtcdCallException.class, () -> use(etcd, at, call)).kind();
  }

  private static void awaitReads(EtcdUnderTest etcd, String at) {
    await(etcd, () -> succeeds(etcd, at, EtcdClient::linearizableRead));
  }

  private static void await(EtcdUnderTest etcd, BooleanSupplier condition) {
    for (int i = 0; !condition.getAsBoolean(); i++) {
      assertThat(i).as("looks").isLessThan(PATIENCE);
      etcd.pause();
    }
  }

  private static boolean succeeds(EtcdUnderTest etcd, String at, Consumer<EtcdClient> call) {
    try {
      use(etcd, at, call);
      return true;
    } catch (EtcdCallException e) {
      return false;
    }
  }

  private static void use(EtcdUnderTest etcd, String at, Consumer<EtcdClient> call) {
    try (EtcdClient client = etcd.client(at)) {
      call.accept(client);
    }
  }

  private static <T> T ask(EtcdUnderTest etcd, String at, Function<EtcdClient, T> question) {
    try (EtcdClient client = etcd.client(at)) {
      return question.apply(client);
    }
  }
}
