package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import io.clusterrecovery.Testimony;
import org.junit.jupiter.api.Test;

class Ec2WitnessTest {
  private static final Master HOST = new Master("master-1", "10.0.0.11");
  private static final String ID = "i-00000000000000001";

  private final FakeEc2 ec2 = new FakeEc2();

  @Test
  void of_instanceOnALaterPage_isFound() {
    ec2.page().page(FakeEc2.running(ID, HOST.address()));

    assertThat(Ec2Witness.of(ec2).of(HOST).state()).isEqualTo(Testimony.State.ON);
    assertThat(ec2.tokens()).containsExactly("", "page 1");
  }

  @Test
  void of_searchForTheSurvivorFails_givesThatReasonUnlessTheHostIsOn() {
    Master survivor = new Master("master-0", "10.0.0.10");

    assertThat(Ec2Witness.of(ec2.page()).of(HOST, survivor).detail())
        .contains("UnauthorizedOperation");
    ec2.page(FakeEc2.running(ID, HOST.address()));
    assertThat(Ec2Witness.of(ec2).of(HOST, survivor).state()).isEqualTo(Testimony.State.ON);
  }

  @Test
  void instance_wrongOrSecondId_isRefused() {
    Ec2Witness witness = Ec2Witness.of(ec2);

    assertThatThrownBy(() -> witness.instance("master-1", "master-1"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("'master-1' is not an instance id");
    assertThatThrownBy(() -> witness.instance("master-1", ID).instance("master-1", ID))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the instance of master-1 was already given: " + ID);
  }

  @Test
  void instance_givesANewWitness_andLeavesTheFirstAsItWas() {
    Ec2Witness first = Ec2Witness.of(ec2);

    assertThat(first.instance("master-1", ID)).hasToString("Ec2Witness{master-1=" + ID + "}");
    assertThat(first).hasToString("Ec2Witness{}");
  }
}
