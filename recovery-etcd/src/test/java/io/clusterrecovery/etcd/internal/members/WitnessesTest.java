package io.clusterrecovery.etcd.internal.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.Witness;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RecordingHost;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class WitnessesTest {
  private final Queue<Master> asked = new ConcurrentLinkedQueue<>();
  private final RecordingHost survivor =
      new RecordingHost("a")
          .prints("ahosts b.test", "10.0.0.11 STREAM b.test\n10.0.0.11 DGRAM\n10.0.0.11 RAW\n");

  @Test
  void about_membersUrls_asksForEachAddressThatTheSurvivorSees() {
    about(Map.of(), "https://b.test:2380", "https://127.0.0.1:2379", "https://[fd00::b]:2379");

    assertThat(asked)
        .containsExactlyInAnyOrder(new Master("b", "10.0.0.11"), new Master("b", "fd00::b"));
  }

  @Test
  void about_memberWhoseHostTheCallerNamed_asksForThatHostAlone() {
    Master host = new Master("master-1", "10.9.9.9");

    about(Map.of("b", host), "https://b.test:2380");

    assertThat(asked).containsExactly(host);
  }

  /** The load balancer knows only one of the addresses. */
  @Test
  void about_hostThatIsOnAtOneAddress_isOn() {
    Witness witness =
        host -> host.address().equals("10.0.0.12") ? Testimony.on("ELB") : Testimony.unknown("ELB");

    assertThat(ask(witness, "https://10.0.0.11:2380", "https://10.0.0.12:2379"))
        .isEqualTo("ELB: on");
  }

  @Test
  void about_memberWithoutAnyAddress_isUnknown() {
    assertThat(ask(host -> Testimony.off("BMC"), "https://c.test:2380"))
        .isEqualTo("a witness: unknown (the member's address is not known)");
  }

  @Test
  void about_lookupWhoseAnswerIsLostOnce_isRepeated() {
    AtomicBoolean lost = new AtomicBoolean();
    RemoteHost forgetful =
        (RemoteHost)
            Proxy.newProxyInstance(
                RemoteHost.class.getClassLoader(),
                new Class<?>[] {RemoteHost.class},
                (proxy, method, arguments) -> {
                  if (lost.compareAndSet(false, true)) {
                    throw new RefusedException(
                        new Refusal(Code.HOST_UNREACHABLE, "No answer.", "Try again."), null);
                  }
                  return method.invoke(survivor, arguments);
                });

    List<Testimony> said =
        new Witnesses(List.of(host -> Testimony.on("BMC")), Map.of())
            .about(member("https://b.test:2380"), Optional.empty(), forgetful);

    assertThat(said).extracting(Testimony::toString).containsExactly("BMC: on");
  }

  @Test
  void about_witnessThatFails_isUnknownWithTheReason() {
    Witness failing =
        host -> {
          throw new IllegalStateException("no route to the BMC");
        };

    assertThat(ask(failing, "https://10.0.0.11:2380"))
        .isEqualTo("a witness: unknown (no route to the BMC)");
  }

  @Test
  void about_survivorIsKnown_tellsTheWitnessWhereItIs() {
    Witness witness =
        new Witness() {
          @Override
          public Testimony of(Master host) {
            return Testimony.unknown("EC2");
          }

          @Override
          public Testimony of(Master host, Master beside) {
            return Testimony.off("EC2").because("beside " + beside.address());
          }
        };

    List<Testimony> said =
        new Witnesses(List.of(witness), Map.of())
            .about(
                member("https://b.test:2380"),
                Optional.of(member("https://10.0.0.10:2380")),
                survivor);

    assertThat(said).singleElement().hasToString("EC2: off (beside 10.0.0.10)");
  }

  private String ask(Witness witness, String... urls) {
    return new Witnesses(List.of(witness), Map.of())
        .about(member(urls), Optional.empty(), survivor)
        .get(0)
        .toString();
  }

  private void about(Map<String, Master> hosts, String... urls) {
    Witness witness =
        host -> {
          asked.add(host);
          return Testimony.unknown("nobody");
        };
    new Witnesses(List.of(witness), hosts).about(member(urls), Optional.empty(), survivor);
  }

  private static EtcdMember member(String... urls) {
    return new EtcdMember(
        "id-b",
        "b",
        List.of(URI.create(urls[0])),
        List.of(urls).stream().skip(1).map(URI::create).toList(),
        EtcdMember.Role.VOTER);
  }
}
