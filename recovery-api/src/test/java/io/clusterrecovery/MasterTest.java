package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MasterTest {
  @ParameterizedTest
  @CsvSource({
    "10.0.0.13, true",
    "255.0.199.0, true",
    "FD00::13, true",
    "::ffff:10.0.0.13, true",
    "master-3.Example.com., false",
    "3com, false"
  })
  void of_addressOrHostName_isTaken(String address, boolean isIp) {
    assertThat(Master.of("ip-10-0-0-13.ec2.internal", address).address()).isEqualTo(address);
    assertThat(Master.isIpAddress(address)).isEqualTo(isIp);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "10.0.0.313",
        "10.0.13",
        "10.0.0.013",
        "10.0.0.13:2380",
        "10.0.0.13/24",
        "10.0.0.13,m4=10.0.0.14",
        "fd00:::13",
        "[fd00::13]",
        "master 3"
      })
  void of_neitherAddressNorHostName_isRefused(String address) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Master.of("m3", address))
        .withMessageContaining("'" + address + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Master-3", "master_3", "-m", "m.", "m\n"})
  void of_nameThatNoNodeCanHave_isRefused(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Master.of(name, "10.0.0.13"))
        .withMessageContaining("cannot be the name of a node");
  }

  @Test
  void alsoAt_furtherAddresses_areKeptAndLeaveTheMasterTheSame() {
    Master plain = new Master("master-3", "10.0.1.13");

    Master more = plain.alsoAt("203.0.113.7", "10.0.1.13").alsoAt("ec2.example.com");

    assertThat(more.addresses()).containsExactly("10.0.1.13", "203.0.113.7", "ec2.example.com");
    assertThat(more.address()).isEqualTo("10.0.1.13");
    assertThat(more).isEqualTo(plain).hasSameHashCodeAs(plain).hasToString(plain.toString());
    assertThatThrownBy(() -> plain.alsoAt("10.0.1")).hasMessageContaining("'10.0.1'");
  }

  @Test
  void json_ofACallersJackson_keepsItsAddressesAndReadsOlderJson() throws IOException {
    ObjectMapper own = new ObjectMapper();
    Master plain = new Master("m3", "10.0.0.13");
    String older = "{\"name\":\"m3\",\"address\":\"10.0.0.13\"}";

    assertThat(
            own.readValue(own.writeValueAsString(plain.alsoAt("203.0.113.7")), Master.class)
                .addresses())
        .containsExactly("10.0.0.13", "203.0.113.7");
    assertThat(own.writeValueAsString(plain)).isEqualTo(older);
    assertThat(own.readValue(older, Master.class).addresses()).containsExactly("10.0.0.13");
  }

  /** The manual's Spring Boot service has a master among its settings. */
  @Test
  void constructors_asSpringNeedsThem_areOneWithNamedParameters() {
    assertThat(Master.class.getConstructors()).hasSize(1);
    assertThat(Master.class.getConstructors()[0].getParameters())
        .extracting(parameter -> parameter.getName())
        .containsExactly("name", "address");
  }
}
