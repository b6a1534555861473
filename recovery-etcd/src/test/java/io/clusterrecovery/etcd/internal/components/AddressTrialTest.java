package io.clusterrecovery.etcd.internal.components;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** m1 is the client. m0 has 10.0.0.1, and the silent m2 had 10.0.0.3. */
class AddressTrialTest {
  private final PrintedMaster server = new PrintedMaster();
  private final PrintedMaster client = new PrintedMaster();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # api is  | client gets | m0 listens at  | m0 gets | others | rung     | cure
          10.0.0.1  | open        | *:6443         | open    | ''     | ''       | ''
          ''        | unresolved  | *:6443         | open    | ''     | NAME     | Correct the name api
          10.0.0.99 | dropped     | *:6443         | open    | ''     | OWNER    | start keepalived or kube-vip
          10.0.0.99 | dropped     | *:6443         | open    | m0     | CLIENT   | take the masters that do not work out
          10.0.0.3  | dropped     | *:6443         | open    | ''     | OWNER    | Switch m2 on
          10.0.0.1  | closed      | 127.0.0.1:6443 | closed  | ''     | LISTENER | Start the server of port 6443 on m0.
          10.0.0.1  | closed      | ''             | closed  | ''     | LISTENER | Or open that port
          10.0.0.1  | dropped     | *:6443         | dropped | ''     | OWN_HOST | Open port 6443 in the firewall of m0
          10.0.0.1  | closed      | *:6443         | open    | ''     | CLIENT   | Open port 6443 between the masters
          127.0.0.1 | closed      | *:6443         | open    | ''     | LISTENER | On m1, start the server
          """)
  void climb_firstNo_hasItsOwnCure(
      String address,
      String got,
      String listener,
      String own,
      String other,
      String rung,
      String cure) {
    client.address = "10.0.0.2";
    client.things.put("api", address);
    client.ports.put("api:6443", got);
    server.listeners = listener.isEmpty() ? "" : PrintedMaster.listener("kube-apiserver", listener);
    server.ports.put("10.0.0.1:6443", own);

    var fault =
        new AddressTrial(Map.of("m0", server.host, "m1", client.host), Map.of("m2", "10.0.0.3"))
            .climb(
                "m1", URI.create("https://api:6443"), other.isEmpty() ? List.of() : List.of(other));

    assertThat(fault.map(one -> one.rung().name()).orElse("")).isEqualTo(rung);
    assertThat(fault.map(AddressLadder.Fault::cure).orElse("")).contains(cure);
  }
}
