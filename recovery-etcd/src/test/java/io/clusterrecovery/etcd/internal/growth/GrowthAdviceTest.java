package io.clusterrecovery.etcd.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.AdviceCalls;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.FakeStart;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.testkit.FakeClock;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Somebody does what a refusal to grow etcd advises, and plans again: nothing is refused. */
class GrowthAdviceTest {
  private static final AdviceCalls<Caller> ADVICE =
      new AdviceCalls<Caller>()
          .on("(?:Voter|:) '?(\\w+)'? .*is lost, .*replace it with replace\\(…\\)", Caller::replace)
          .on("use add\\(…\\) instead", (caller, call) -> caller.replaced = "")
          .on("stop etcd on its host first", (caller, call) -> caller.etcd.silence(caller.replaced))
          .on(
              "Remove it with 'etcdctl member remove (\\w+)'",
              (caller, id) -> caller.etcd.members.remove(id.group(1)));

  static List<Arguments> situations() {
    return List.of(
        situation(
            "a voter is dead", Code.MEMBERSHIP_UNHEALTHY, caller -> caller.etcd.silence("nine")),
        situation(
            "a new host is to have the name of a dead voter",
            Code.MEMBER_ALREADY_THERE,
            caller -> {
              caller.name = "nine";
              caller.etcd.silence("nine");
            }),
        situation(
            "a member that was removed already is to be replaced",
            Code.MEMBER_UNKNOWN,
            caller -> caller.replaced = "eight"),
        situation(
            "a member that answers is to be replaced",
            Code.LOST_MEMBER_ALIVE,
            caller -> caller.replaced = "nine"),
        situation(
            "somebody has added a member that never started",
            Code.MEMBERSHIP_UNHEALTHY,
            caller ->
                caller.etcd.put(
                    new EtcdMember(
                        "5", "", List.of(FakeEtcd.peer("x")), List.of(), Role.LEARNER))));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("situations")
  void plan_afterWhatIsAdvised_refusesNothing(String situation, Code code, Consumer<Caller> given) {
    Caller caller = new Caller();
    assertThat(caller.refusals()).as("without this: " + situation).isEmpty();
    given.accept(caller);
    List<Refusal> refusals = caller.refusals();
    assertThat(refusals).extracting(Refusal::code).contains(code);

    refusals.forEach(refusal -> ADVICE.follow(refusal, caller));

    assertThat(caller.refusals()).isEmpty();
  }

  private static Arguments situation(String situation, Code code, Consumer<Caller> given) {
    return Arguments.of(situation, code, given);
  }

  /** Somebody who adds a member to a healthy cluster of three, until something is changed. */
  static final class Caller {
    private final FakeClock clock = new FakeClock();
    private final FakeEtcd etcd = new FakeEtcd(clock);
    private String name = "two";
    private String replaced = "";

    Caller() {
      for (String other : List.of("seven", "nine")) {
        etcd.put(FakeEtcd.member(other, other, Role.VOTER));
        etcd.serve(URI.create("http://" + other + ".test:2379"), other);
      }
    }

    void replace(Matcher voter) {
      replaced = voter.group(1);
    }

    List<Refusal> refusals() {
      MemberExpander.Builder builder = MemberExpander.on(etcd.cluster());
      RecordingHost host = new RecordingHost("host-two").prints("/dev/tcp", "asked\n");
      if (replaced.isEmpty()) {
        builder.add(name, FakeEtcd.peer("two"), host);
      } else {
        builder.replace(replaced, name, FakeEtcd.peer("two"), host);
      }
      return RunContext.builder()
          .clock(clock)
          .build()
          .plan(builder.starter((member, run, plan) -> new FakeStart(etcd, member.name())).build())
          .refusals();
    }
  }
}
